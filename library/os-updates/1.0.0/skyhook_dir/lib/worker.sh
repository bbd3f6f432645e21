# shellcheck shell=bash
# Runs the package manager for a step, in a process that can leave the pod.
#
#   worker.sh inspect FILE   writes the plan to FILE
#   worker.sh change PID     updates or rolls back, for the step with that process ID

# shellcheck source=/dev/null
. "$STEP_ROOT/lib/settings.sh"

plan() {
  plan_updates
  # The host's configuration can override holds, as with dnf's disable_excludes.
  held <"$WORK/plan" >"$WORK/forbidden"
  [[ ! -s $WORK/forbidden ]] ||
    die "$(summarize "$MANAGER would change held packages" "$WORK/forbidden"); check what overrides holds in this host's $MANAGER configuration"
  not_named_in "$WORK/plan" <"$WORK/available" >"$WORK/held-back"
  if [[ -s $WORK/held-back && $(held <<<$'kernel\nlinux-image-generic' | wc -l) == 2 ]] && gpu_module_is_prebuilt; then
    say 'kernel updates are held back, because nothing would rebuild the NVIDIA module'
  fi
  summarize 'held back' "$WORK/held-back"
  summarize 'pending updates' "$WORK/plan"
}

inspect() {
  refresh
  plan
  cp "$WORK/plan" "$1"
}

# A transaction outlives its step, but none begins without it: the node may be back in service.
require_step() { kill -0 "$STEP" 2>/dev/null || die 'the step was cancelled'; }

update() {
  if interrupted; then
    say 'finishing an interrupted dpkg run'
    finish_interrupted || fail 'an interrupted dpkg run cannot be finished' 'repair or remove that package on this host'
  fi
  plan
  if needs_drain "$WORK/plan" && [[ -f $LIVE_NOTE && $(<"$LIVE_NOTE") == "$SKYHOOK_RESOURCE_ID" ]]; then
    # They appeared after needs-interrupt answered. It is asked again, and then config runs again.
    say 'these updates wait for a drain'
    : >"$WORK/plan"
  fi
  require_step
  record "$WORK/plan"
  [[ -s $WORK/plan ]] || { say 'nothing to install' && return; }
  install_updates || fail "$MANAGER could not install the updates" "see $LOG on this host, and fix or exclude the package"
  summarize installed "$WORK/plan"
}

roll_back() {
  # A package that cannot be configured may be the reason for the rollback.
  if interrupted; then finish_interrupted || true; fi
  plan_rollback
  require_step
  [[ ! -s $WORK/plan ]] || downgrade "$WORK/plan" ||
    fail "$MANAGER could not roll back the updates" "see $LOG on this host"
  write_state "$OWN_STATE/journal" <"$WORK/kept"
  record /dev/null
  summarize 'rolled back' "$WORK/plan"
}

change() {
  STEP=$1
  # The kubelet makes a pod's processes the first victims when the node runs out of memory.
  { echo 0 >/proc/self/oom_score_adj; } 2>/dev/null || true
  refresh
  await_lock 'the package lock' lock_holder
  require_step
  if rollback_is_due; then roll_back; else update; fi
}

read_settings
select_manager
make_scratch
# Exit here, because a retry may replace this file while bash still reads it.
case $1 in
  inspect) inspect "$2"; exit ;;
  change) change "$2"; exit ;;
esac
