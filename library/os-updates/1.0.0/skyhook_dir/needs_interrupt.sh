#!/usr/bin/env bash
# Answers interrupt if the host needs a reboot, and drain if the pending changes need one.

# An error would drain and reboot the node. Answer live instead, and let config report it.
trap 'echo live; exit 0' EXIT
# shellcheck source=/dev/null
. "$STEP_ROOT/lib/settings.sh"

trap 'rm -rf "$WORK"; echo "$answer"; exit 0' EXIT
answer=live
rm -f "$LIVE_NOTE"
read_settings

may_drain=false
if [[ $UPDATES != none && ($DRAIN == always || $ALLOW) ]]; then
  may_drain=true
  say "$SKYHOOK_RESOURCE_ID" >"$LIVE_NOTE"
fi

reason=$(reboot_reason)
split_journal
if [[ $reason ]]; then
  say "$reason"
  answer=interrupt
elif [[ $(journal) == *"@ $SELECTION"* || ${NODEWRIGHT_ROLLBACK:-} == true ]] && needs_drain "$WORK/undone"; then
  # A return to earlier settings may be a rollback.
  summarize 'a rollback would downgrade' "$WORK/undone"
  answer=drain
elif $may_drain; then
  select_manager
  inspect_updates
  if needs_drain "$WORK/plan"; then answer=drain; fi
fi
[[ $answer == live ]] || rm -f "$LIVE_NOTE"
