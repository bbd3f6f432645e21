#!/usr/bin/env bash
# post-interrupt-check
set -euo pipefail
# shellcheck source=/dev/null
source "$STEP_ROOT/lib/host.sh"

is_upgraded || fail "this node is not at $TARGET"
