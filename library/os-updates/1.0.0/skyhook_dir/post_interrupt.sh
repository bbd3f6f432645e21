#!/usr/bin/env bash
# Records the time of the reboot, so that a recheck can recognize a reboot loop.

# shellcheck source=/dev/null
. "$STEP_ROOT/lib/settings.sh"

date +%s | write_state "$OWN_STATE/rebooted"
