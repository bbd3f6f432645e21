# shellcheck shell=bash
# The checks of TrialBootTest.

an_argument_that_panics_gets_a_trial_boot() {
  configure host revert-after 1m grub.conf init=/bin/false
  agent config host
  touch /run/reboot-next
  will_reboot
}

the_host_returns_without_it() {
  rebooted_once
  eventually is_unwatched
  fails grep init=/bin/false /proc/cmdline /boot/grub/grub.cfg
  test -e /var/lib/nodewright/host/reverted/test_host
}
