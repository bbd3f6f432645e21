#!/usr/bin/env bash
# Installs the pending updates, or undoes those of a config that is rolled back.

# shellcheck source=/dev/null
. "$STEP_ROOT/lib/settings.sh"

read_settings
# A broken command must fail here, because needs-interrupt hides errors.
[[ -z $SENTINEL_COMMAND ]] || ask_sentinel_command
require_writable "$OWN_STATE"
lock=/run/nodewright-os-updates.lock
await_lock 'the lock of another os-updates run' file_lock_holder "$lock"

if [[ $UPDATES == none ]] && ! rollback_is_due; then
  record /dev/null
  exit
fi
select_manager
require_writable "$LOG"

# The worker writes to a file, because a pipe would break when the pod is killed.
[[ ! -f $LOG ]] || mv -f "$LOG" "$LOG.1"
install -m 600 /dev/null "$LOG"
outside_pod flock --close "$lock" "$BASH" "$STEP_ROOT/lib/worker.sh" change $$ >>"$LOG" 2>&1 &
worker=$!
tail --lines +1 --follow --sleep-interval 0.1 --pid "$worker" "$LOG" | tee "$WORK/log"
wait "$worker" || die "$(tail -n 1 "$WORK/log")"
