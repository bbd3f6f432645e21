#!/bin/bash
# Usage: host.sh MODE
#
# All work happens in `config`, because the operator holds edits back while `apply` fails.

# shellcheck source=library/common/1.0.0/skyhook_dir/lib/common.sh
. "$STEP_ROOT/lib/common.sh" "$@"
shopt -s extglob
for part in config settings restarts files sysctl kernel_arguments modules systemd containerd; do
  # shellcheck disable=SC1090 # each is checked on its own
  . "$STEP_ROOT/lib/$part.sh"
done
LAST_GOOD=$STATE/host/configs/$OWNER

# Turns the config into settings, and rejects those that this host cannot take.
plan() {
  validate_config
  begin_plan
  plan_modules
  plan_sysctls
  plan_kernel_arguments
  plan_limits
  plan_files
  plan_systemd
  plan_containerd
  reject_conflicts
}

# Units are stopped while their files exist. Modules need their options, and provide sysctls.
converge() {
  release unit
  release sysctl
  release containerd
  release file
  release argument
  enforce argument
  enforce file
  enforce containerd
  reload_systemd
  release module
  enforce module
  enforce sysctl
  restart_own_units
  enforce unit
  each_wanted file record_reader # so that a hand edit can be repaired without a restart
  update_initramfs
  update_grub
}

# Prints what takes effect only after a restart or a reboot, whether or not it has been written yet.
awaiting_interrupt() {
  each_wanted argument argument_pending
  removed_arguments_pending
  each_wanted module module_pending
  each_wanted sysctl sysctl_pending
  containerd_pending
  restarts_pending
  restores_pending
}

not_in_effect() {
  differences
  awaiting_interrupt
  failed_units
}

# attempt COMMAND...: sets STATUS. In a condition, bash would ignore the command's errors.
attempt() {
  set +e
  (set -e; "$@")
  STATUS=$?
  set -e
}

config_digest() ([[ ! -d $1 ]] || { cd "$1" && sha256sum -- /dev/null *; })
already_applied() { [[ $(config_digest "$CONFIG") == "$(config_digest "$LAST_GOOD")" ]]; }

return_to_last_good() {
  CONFIG=$LAST_GOOD
  plan
  converge
}

# Only the kernel or systemd can judge some values, so a failure undoes the whole edit.
configure() {
  lock_state
  plan
  take_over
  attempt converge 2>"$WORK/errors"
  local failure=$STATUS
  if ((failure)) && ! already_applied; then
    say 'returning to the previous config'
    attempt return_to_last_good
    ((STATUS == 0)) || warn 'the previous config could not be restored completely'
  fi
  cat "$WORK/errors" >&2
  ((failure == 0)) || exit 1
  already_applied || save_config
  awaiting_interrupt | write_state "$BOOT/$OWNER/awaiting"
  sed 's/^/not yet in effect: /' "$BOOT/$OWNER/awaiting"
}

# The symlink is replaced atomically, so that a crash leaves a whole config.
save_config() {
  local copy old file
  mkdir -p "${LAST_GOOD%/*}"
  old=$(readlink "$LAST_GOOD" || true)
  copy=$(mktemp -d "${LAST_GOOD%/*}/.XXXXXX")
  for file in "$CONFIG"/*; do cp -L "$file" "$copy/"; done
  sync "$copy" "$copy"/*
  ln -s "$copy" "$copy.link"
  mv -fT "$copy.link" "$LAST_GOOD"
  [[ -z $old ]] || rm -rf "$old"
}

uninstall() {
  [[ -d $STATE/host ]] || return 0
  lock_state
  begin_plan
  converge
  [[ ! -L $LAST_GOOD ]] || rm -rf "$(readlink "$LAST_GOOD")" "$LAST_GOOD"
}

# require_silent COMMAND: fails with what COMMAND prints, on one line.
require_silent() {
  local found
  found=$("$1")
  [[ -z $found ]] || die "${found//$'\n'/; }"
}

# answer_if WORD COMMAND: if COMMAND prints anything, exits with that and the answer.
answer_if() {
  local found
  found=$("$2")
  [[ -z $found ]] || { printf '%s\n' "$found" "$1"; exit; }
}

needs_interrupt() {
  plan
  answer_if interrupt awaiting_interrupt
  answer_if drain modules_to_unload
  say live
}

case $1 in
  config) configure ;;
  config-check) plan; require_silent differences ;;
  post-interrupt) configure ;; # waits for units, and records what the services have loaded
  post-interrupt-check) plan; require_silent not_in_effect ;;
  uninstall) CONFIG=$WORK/none uninstall ;;
  uninstall-check) CONFIG=$WORK/none begin_plan; require_silent differences ;;
  recheck) plan; answer_if drifted not_in_effect; say clean ;;
  needs-interrupt)
    attempt needs_interrupt
    ((STATUS)) || exit 0
    # `config` will reject this config too, so a drain would be wasted, unless it has run and awaits one.
    if already_applied && [[ -s $BOOT/$OWNER/awaiting ]]; then exit 1; fi
    say live ;;
  *) die "unknown mode: $1" ;;
esac
