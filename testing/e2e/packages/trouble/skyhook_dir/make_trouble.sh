#!/usr/bin/env bash
# Fails or hangs, depending on the config file `kind`. `drifts` and `dies` affect only rechecks.
set -euo pipefail

case "$(cat -- "${SKYHOOK_DIR:?}/configmaps/kind")" in
  fails) echo "trouble: as asked" >&2; exit 1 ;;
  hangs) exec sleep 600 ;;
  drifts) echo nodewright.reboot=1 && [[ $SKYHOOK_DIR != */inspections/* ]] ;;
  dies) [[ $SKYHOOK_DIR != */inspections/* ]] || kill -KILL $$ ;;
  *) exit 0 ;;
esac
