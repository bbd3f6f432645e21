#!/usr/bin/env bash
# Fails or hangs, depending on the config file `kind`.
set -euo pipefail

case "$(cat -- "${SKYHOOK_DIR:?}/configmaps/kind")" in
  fails) echo "trouble: as asked" >&2; exit 1 ;;
  hangs) exec sleep 600 ;;
  *) exit 0 ;;
esac
