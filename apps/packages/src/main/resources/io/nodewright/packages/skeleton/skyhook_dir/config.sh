#!/usr/bin/env bash
# config: applies the NodeWright's configMap; runs again when it changes.
set -euo pipefail
# shellcheck source=/dev/null
source "${STEP_ROOT:?STEP_ROOT is not set}/lib/common.sh"

put settings "$(config_file settings)"
