#!/usr/bin/env bash
# apply: installs the package's files.
set -euo pipefail
# shellcheck source=/dev/null
source "${STEP_ROOT:?STEP_ROOT is not set}/lib/common.sh"

put defaults "$STEP_ROOT/files/defaults"
