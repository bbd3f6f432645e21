# shellcheck shell=bash
# shellcheck disable=SC2034,SC2153 # the variables are shared with other files
# The watchdog's service. It probes the host for revert-after each time a change takes effect: when it
# is written, when a unit that reads it starts, and at boot. In between, no failure is blamed on it.

PROBE_SECONDS=10
# A service in a crash loop passes a probe now and then.
STABLE_SECONDS=30

uptime_seconds() { cut -d. -f1 /proc/uptime; }
has_rebooted() { [[ $(<"$WATCHDOG/armed") != "${BOOT##*/}" ]]; }

# A large server may need many minutes to start its kubelet.
is_booting() { (($(uptime_seconds) < 5 * REVERT_AFTER)) && [[ $(systemctl is-system-running) == @(initializing|starting) ]]; }

# Prints the units that have started since the change was written.
restarted_readers() {
  local unit started
  [[ -e $WATCHDOG/readers ]] || return 0
  while read -r unit started; do
    [[ $(start_time "$unit") == "$started" ]] || say "$unit"
  done <"$WATCHDOG/readers"
}

# Whether some of the change has yet to take effect. That includes a stage that has not written all of it.
awaits_interrupt() {
  local line restarted
  ! has_rebooted || return 1
  [[ -e $WATCHDOG/written ]] || return 0
  restarted=$'\n'$(restarted_readers)$'\n'
  while read -r line; do [[ $restarted == *$'\n'"${line%% *}"$'\n'* ]] || return 0; done <"$WATCHDOG/awaiting"
  return 1
}

# A change that has passed its stage is less suspect than one that came after it.
yields_to_later_change() {
  local other
  [[ -e $WATCHDOG/passed ]] || return 1
  for other in "${WATCHDOG%/*}"/*/armed; do
    [[ ! $other -nt $WATCHDOG/armed ]] || return 0
  done
  return 1
}

watch() {
  local now effect problem restarted seen='' seen_restarted='' api_was_open='' yielded=0 until=0 failing='' healthy=''
  [[ ! -e $WATCHDOG/reverting ]] || revert "$(<"$WATCHDOG/reverting")"
  [[ -z $(boot_failure) ]] || revert "$(boot_failure)"
  ! has_rebooted || rm -f "$WATCHDOG/baseline/unanswered"
  while is_armed; do
    REVERT_AFTER=$(<"$WATCHDOG/seconds") now=$(uptime_seconds) restarted=$(restarted_readers)
    effect="$(cat "$WATCHDOG/written" 2>/dev/null || true) $restarted"
    if [[ $effect != "$seen" ]]; then until=$((now + REVERT_AFTER)) healthy=''; fi
    [[ $restarted == "$seen_restarted" || -z $api_was_open ]] || : >"$WATCHDOG/baseline/unanswered"
    seen=$effect seen_restarted=$restarted api_was_open=''
    ! awaits_interrupt || ! api_is_open "$WATCHDOG/baseline" || api_was_open=true
    if [[ $failing ]] || ((now < until)); then
      probe
    elif awaits_interrupt; then
      refresh_trial_entry
    else
      finish_watching "$seen"
    fi
    sleep "$PROBE_SECONDS"
  done
}

# Updates the variables of watch.
probe() {
  problem=$(health_problem "$WATCHDOG/baseline")
  if [[ -z $problem ]]; then
    healthy=${healthy:-$now}
    ((now - healthy < STABLE_SECONDS)) || { failing='' yielded=0; confirm_trial; }
  elif is_booting; then
    until=$((now + REVERT_AFTER)) healthy=''
  else
    [[ $failing ]] || say "$problem"
    failing=${failing:-$now} healthy=''
    (($(uptime_seconds) - failing >= REVERT_AFTER)) || return 0
    if ((yielded++ < 2)) && yields_to_later_change; then failing=$now; else revert "$problem"; fi
  fi
}

# finish_watching EFFECT: a stage may have written another change while this waited for the lock.
finish_watching() (
  confirm_trial
  lock_state
  is_armed && [[ $1 == "$(cat "$WATCHDOG/written" 2>/dev/null || true) "* ]] || exit 0
  say 'the node has stayed healthy, so the change stays'
  disarm_watchdog
  systemctl daemon-reload
)

# revert CAUSE: does not return. The record comes first, so that no stage succeeds in the meantime.
# One step that fails must not keep the others from running.
revert() {
  local reboot=''
  say "reverting, because $1"
  attempt record_revert "$1"
  attempt end_blocking_stage
  lock_state
  is_armed || exit 0
  REVERTING=true REVERT_AFTER=$(<"$WATCHDOG/seconds")
  restore_last_good
  if has_rebooted && [[ $(awaiting_reboot) ]] && may_reboot; then
    reboot=true
  elif ! recover_services; then
    say "the old settings are back, but $(health_problem "$WATCHDOG/baseline")"
    if may_reboot; then reboot=true; else say 'not rebooting, because the node may be running workloads'; fi
  fi
  record_revert "$1" # a full disk may have refused it above
  disarm_watchdog
  sync
  attempt systemctl daemon-reload
  [[ -z $reboot ]] || { say 'rebooting the drained node into its old settings'; systemctl --no-block reboot; }
  exit 0
}

record_revert() {
  write_state "$WATCHDOG/reverting" <<<"$1"
  write_state "$REVERTED" <<<"$(<"$WATCHDOG/change") $1"
}

restore_last_good() {
  attempt unhide_trial_files
  if_possible load_snapshot "$WATCHDOG/good"
  if ((STATUS)); then
    warn "cannot read the last good settings, so the host's original ones are restored"
    plan_uninstall
  fi
  if_possible find_containerd
  converge attempt
  attempt save_config
  rm -f "$BOOT/$OWNER/awaiting"
}

# The stage may be stuck in the very command that did the harm, such as the start of a unit.
end_blocking_stage() {
  local pid group
  pid=$(<"$WATCHDOG/stage")
  ! flock --wait 20 "$STATE/host/lock" true && [[ /proc/$pid/fd/9 -ef $STATE/host/lock ]] || return 0
  group=$(sed 's/.*) //' "/proc/$pid/stat" | cut -d' ' -f3) || return 0
  ((group <= 1)) || kill -- "-$group" || true
}

restart_unit() {
  say "restarting $1"
  systemctl reset-failed "$1" || true
  timeout 120 systemctl restart "$1" || true
}

# becomes_healthy SECONDS
becomes_healthy() {
  local end=$(($(uptime_seconds) + $1))
  until [[ -z $(health_problem "$WATCHDOG/baseline") ]]; do
    (($(uptime_seconds) < end)) || is_booting || return 1
    sleep 5
  done
}

# Restoring a setting does not bring back the addresses and routes that it has removed.
recover_services() {
  local unit
  rm -f "$WATCHDOG/baseline/unanswered"
  for unit in $(restarted_readers); do restart_unit "$unit"; done
  ! becomes_healthy 30 || return 0
  if [[ $(network_problem "$WATCHDOG/baseline") ]]; then
    for unit in systemd-networkd NetworkManager networking; do ! is_running "$unit" || restart_unit "$unit"; done
  else
    for unit in containerd crio; do [[ $(unit_file_state "$unit") != enabled ]] || restart_unit "$unit"; done
    [[ ! -s $WATCHDOG/baseline/kubelet ]] || restart_unit "$(<"$WATCHDOG/baseline/kubelet")"
  fi
  becomes_healthy "$REVERT_AFTER"
}

# Only a node that has nothing to lose: it runs no pod at all, or the operator drained and rebooted it
# for this change, and no pod but the operator's own has arrived since.
may_reboot() {
  if ! grep -qs kubepods /dev/null /proc/[0-9]*/cgroup; then has_rebooted; return; fi
  has_rebooted && [[ $(find "$SKYHOOK_ROOT_DIR/interrupts" -name 'node_restart_*' -newer "$WATCHDOG/armed" 2>/dev/null) ]] &&
    [[ -z $(new_pods) ]]
}

new_pods() { pod_directories | grep -vxFf "$WATCHDOG/pods" | grep -v "_${SKYHOOK_ROOT_DIR##*/}-.*interrupt-" || true; }
