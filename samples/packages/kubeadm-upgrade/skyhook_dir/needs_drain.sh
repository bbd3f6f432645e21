#!/usr/bin/env bash
# needs-interrupt: asked before and after config. An error here would drain the node, so the checks
# are in config, and this step asks for the drain only once they have passed.
set -euo pipefail
# shellcheck source=/dev/null
source "$STEP_ROOT/lib/host.sh"

if is_prepared && ! is_upgraded; then
  echo "ready to upgrade to $TARGET"
  echo interrupt
else
  echo live
fi
