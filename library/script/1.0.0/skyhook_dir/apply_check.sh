#!/bin/bash
# shellcheck source=/dev/null
. "$STEP_ROOT/lib.sh"

! is_applied || exit 0
(execute apply_check)
record_applied
