#!/usr/bin/env bash
# post-interrupt-check: verifies that the change took effect.
set -euo pipefail
# shellcheck source=/dev/null
source "${STEP_ROOT:?STEP_ROOT is not set}/lib/common.sh"

[[ -d "$FOLDER" ]] || die "$FOLDER is gone since the interrupt"
