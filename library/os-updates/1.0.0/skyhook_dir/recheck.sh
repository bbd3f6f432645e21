#!/usr/bin/env bash
# Reports pending updates and a pending reboot. Fails if it cannot tell.

# shellcheck source=/dev/null
. "$STEP_ROOT/lib/settings.sh"

read_settings
result=clean
if [[ $UPDATES != none ]]; then
  select_manager
  if interrupted; then
    holder=$(lock_holder)
    [[ -z $holder ]] || die "$(process_name "$holder") is changing packages; check again when it has finished"
    say 'a dpkg run was interrupted'
    say drifted
    exit
  fi
  inspect_updates
  [[ ! -s $WORK/plan ]] || result=outdated
fi

reason=$(reboot_reason)
if [[ $reason ]]; then
  say "reboot required: $reason"
  # Only drift counts toward the limit on repairs, which ends a reboot loop.
  if sentinel_returned; then result=drifted; else result=outdated; fi
fi
say "$result"
