# shellcheck shell=bash
# Tests that install no update.

test_reboot_only_needs_no_package_manager() {
  rm /usr/bin/{apt-get,awk}
  rejected '^updates: Debian.* is not supported'
  set_key updates none
  configure
  answers recheck clean
  answers needs_interrupt live
  test ! -s /tmp/err
  touch /run/reboot-required
  answers recheck outdated
  answers needs_interrupt interrupt
}

test_a_sentinel_causes_no_reboot_loop() {
  set_key updates none
  set_key reboot-sentinel '/var/lib/please reboot; *'
  touch -d '1 hour ago' '/var/lib/please reboot; *'
  answers needs_interrupt live
  step post_interrupt
  step post_interrupt_check
  touch -d '1 minute' '/var/lib/please reboot; *'
  fails post_interrupt_check 'still asks for a reboot'
  answers recheck drifted
  touch -d '1 hour' '/var/lib/please reboot; *'
  answers recheck outdated
}

test_a_command_replaces_the_sentinel() {
  set_key updates none
  set_key reboot-sentinel-command '# nothing yet'
  answers needs_interrupt live
  touch /run/reboot-required
  set_key reboot-sentinel-command $'sh -c "test -e /run/flag"\r'
  configure
  answers needs_interrupt live
  touch /run/flag
  answers needs_interrupt interrupt
  set_key reboot-sentinel-command mistyped
  rejected '^reboot-sentinel-command: exited with 127: .*mistyped'
}

test_only_a_newer_kernel_of_the_same_flavor_needs_a_reboot() {
  local rest
  rest=$(uname -r | cut -d . -f 2-)
  touch "/boot/vmlinuz-2.$rest" "/boot/vmlinuz-100.$rest+debug" /boot/vmlinuz-0-rescue-1f
  configure
  step post_interrupt_check
  touch "/boot/vmlinuz-100.$rest"
  answers needs_interrupt interrupt
  fails post_interrupt_check 'kernel 100.* is installed, but .* is running'
}

test_bad_config_causes_no_drain() {
  touch /run/reboot-required
  set_key exclude good 'a; b'
  rejected '^exclude, line 2: "a; b" is not valid'
  set_key exclude
  set_key updates all none
  rejected '^updates.*one'
  test ! -e /var/lib/nodewright
}

test_a_read_only_root_is_named() {
  mount --bind -o ro /usr /usr
  rejected '/usr is read-only'
}
