# shellcheck shell=bash

test_needs_restarting_asks_for_a_reboot() {
  # rpm records whole seconds, and the installation must be later than the boot.
  eventually later_than_boot
  preinstall glibc
  answers needs_interrupt interrupt
  printed 'updated since boot: glibc'
  find /usr/lib/python3 -name 'needs_restarting*' -delete
  answers needs_interrupt live
  step post_interrupt_check
}

later_than_boot() { (($(date +%s) > $(stat -c %Y /proc/1))); }

test_kernels_rotate_as_the_host_configures() {
  preinstall kernel
  publish security kernel 2
  configure
  has kernel=1,2
  publish security kernel 3
  configure
  has kernel=2,3
}

test_rolls_back_a_long_name_with_an_epoch() {
  local name=python3.11-a-name-that-is-too-long-for-one-column-of-the-transaction-table
  publish main $name 1 'Epoch: 3'
  preinstall $name
  publish main $name 2 'Epoch: 3'
  set_key updates all
  configure
  has $name=2
  set_key updates none
  roll_back
  has $name=1
}
