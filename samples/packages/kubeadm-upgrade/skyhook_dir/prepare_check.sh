#!/usr/bin/env bash
# config-check
set -euo pipefail
# shellcheck source=/dev/null
source "$STEP_ROOT/lib/host.sh"

is_prepared || is_upgraded || fail "this node is not prepared for $TARGET"
