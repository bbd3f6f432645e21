# shellcheck shell=bash
# Tests for both apt and dnf.

test_holds_survive_dependency_resolution_and_nothing_is_removed() {
  local name held=(containerd.io nvidia-fabricmanager-550 libstdc++6 frozen)
  preinstall "${held[@]}" plugin tool rival victim free grows
  for name in "${held[@]}" libstdc++7 extra free; do publish main "$name" 2; done
  publish main plugin 2 "$(requires containerd.io 2)"
  publish main tool 2 "$(requires libstdc++7 2)"
  publish main grows 2 "$(requires extra 2)"
  publish main rival 2 "$(replaces victim)"
  hold frozen
  set_key updates $'\xef\xbb\xbf  all # everything\r'
  set_key exclude '# none of these' 'libstdc++?'
  set_key allow frozen 'libstd*'
  configure
  has "${held[@]/%/=1}" plugin=1 tool=1 libstdc++7= rival=1 victim=1 free=2 grows=2 extra=2
  answers recheck clean
}

test_a_security_fix_is_installed_although_its_successor_is_held_back() {
  preinstall app containerd
  publish security app 2
  publish main app 3 "$(requires containerd 2)"
  publish main containerd 2
  configure
  has app=2
}

test_an_allowed_runtime_is_updated_only_after_a_drain() {
  preinstall containerd
  set_key updates all
  set_key allow 'containerd*'
  answers needs_interrupt live
  publish main containerd 2
  configure
  has containerd=1
  answers needs_interrupt drain
  configure
  has containerd=2
}

test_drain_always_drains_only_if_there_are_updates() {
  set_key drain always
  publish security base 2 'Provides: system-release'
  answers needs_interrupt drain
  configure
  answers needs_interrupt live
}

test_a_later_update_fails_no_check() {
  preinstall app
  SCRIPT='touch /run/reboot-required' publish security app 2
  configure
  answers needs_interrupt interrupt
  publish security app 3
  rm /run/reboot-required
  step config_check
  step post_interrupt_check
}

test_a_host_without_a_readable_security_source_is_never_clean() {
  set_key drain always
  index
  rm -r /tmp/published /repo/security
  rejected 'cannot read a repository: .*security.*; check'
}

test_security_needs_a_source() {
  remove_security_source
  rejected '^updates: .*security.*set updates to all'
}

test_waits_for_the_lock_and_names_its_holder() {
  preinstall app
  publish security app 2
  SCRIPT=$BLOCK publish main slow 1
  preinstall slow &
  eventually test -e /tmp/started
  set_key lock-timeout 1s
  answers needs_interrupt live
  fails config 'package lock is still held by process [0-9]+ \((dpkg|rpm)\) after 1s'
  set_key lock-timeout 2m
  rm /tmp/out
  (eventually grep -qs waiting /tmp/out && touch /tmp/continue) &
  configure
  has app=2
}

test_a_transaction_outlives_its_step() {
  preinstall app
  SCRIPT=$BLOCK publish security app 2
  index
  setsid "$STEP_ROOT/config.sh" &
  eventually test -e /tmp/started
  kill -KILL -- -$!
  touch /tmp/continue
  eventually test -e /tmp/finished
  configure
  printed 'nothing to install'
  has app=2
}

test_a_rollback_undoes_what_it_can_of_the_undone_config() {
  publish main app 1 "$(requires libapp 1)"
  preinstall fixed app libapp gone
  publish security fixed 2
  configure
  publish main app 2 "$(requires libapp 2)"
  publish main libapp 2
  publish main gone 5 "$(requires extra 1)"
  publish main extra 1
  set_key updates all
  configure
  has app=2 gone=5
  withdraw gone 1
  set_key updates security
  roll_back
  has fixed=2 app=1 libapp=1 gone=5 extra=1
  printed 'not rolled back: gone.* stays at 5'
  printed 'not rolled back: extra.* newly installed'
  publish security fixed 3
  roll_back
  has fixed=3 app=1
}

test_an_edit_or_uninstall_downgrades_nothing() {
  preinstall app
  publish main app 2
  for updates in none all none; do
    set_key updates $updates
    configure
  done
  roll_back
  step uninstall
  step uninstall_check
  has app=2
  test ! -e /var/lib/nodewright/os-updates
}
