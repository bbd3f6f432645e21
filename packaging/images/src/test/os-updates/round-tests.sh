# shellcheck shell=bash
# What lets a fleet be left alone, for both apt and dnf.

test_a_pin_limits_a_host_to_what_the_canary_installed() {
  preinstall app other
  set_key updates none
  configure
  set_key updates security
  publish security app 2
  configure
  answers needs_interrupt live
  pin=$(sed -n 's/^nodewright.pin=//p' /tmp/out)
  set_key updates none
  roll_back
  has app=1
  set_key updates security
  publish security app 3
  publish security other 2
  NODEWRIGHT_PIN=$pin configure
  has app=2 other=1
  answers recheck outdated
  printed '^nodewright.pending=2 app other$'
}

test_a_dead_source_and_a_held_fix_are_reported_and_stop_nothing() {
  preinstall app runc frozen
  for name in app runc frozen; do publish security $name 2; done
  hold frozen
  index
  rm -r /tmp/published /repo/main
  configure
  has app=2
  answers recheck clean
  printed '^nodewright.held=2 frozen runc$'
  printed '^nodewright.unreadable=1 .*main'
}

test_updates_come_before_a_reboot_which_then_needs_no_repository() {
  preinstall app
  publish security app 1
  configure
  answers needs_interrupt live
  touch /run/reboot-required
  publish security app 2
  answers needs_interrupt live
  configure
  has app=2
  answers needs_interrupt interrupt
  rm -r /repo/*
  answers recheck outdated
  printed '^nodewright.reboot=[0-9]+$'
  answers needs_interrupt interrupt
  configure
}

test_no_reboot_is_requested_while_another_program_installs() {
  set_key updates none
  set_key lock-timeout 1s
  configure
  SCRIPT="touch /run/reboot-required; $BLOCK" publish main slow 1
  preinstall slow &
  eventually test -e /tmp/started
  answers needs_interrupt live
  fails config 'package lock is still held'
  touch /tmp/continue
  wait
  answers needs_interrupt interrupt
}
