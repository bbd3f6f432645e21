# shellcheck shell=bash

test_needs_restarting_asks_for_a_reboot() {
  # rpm records whole seconds, and the installation must be later than the boot.
  eventually later_than_boot
  preinstall glibc
  set_key updates all
  configure
  answers needs_interrupt interrupt
  printed 'updated since boot: glibc'
  find /usr/lib -name 'needs_restarting*' -delete
  answers needs_interrupt live
  step post_interrupt_check
}

later_than_boot() { (($(date +%s) > $(stat -c %Y /proc/1))); }

test_amazon_linux_follows_the_latest_release_unless_it_is_locked() {
  echo 'ID="amzn"' >/etc/os-release
  preinstall app
  publish security app 1
  index
  cp -r /repo /release-2023.6
  ln -s /repo /release-latest
  # shellcheck disable=SC2016 # dnf's variable
  sed -i 's,/repo/,/release-$releasever/,' /etc/yum.repos.d/*.repo
  publish security app 2
  install -D <(echo 2023.6) /etc/dnf/vars/releasever
  answers recheck clean
  printed '^nodewright.held=1 app$'
  rm /etc/dnf/vars/releasever
  configure
  has app=2
}

test_advisories_in_an_add_on_repository_are_not_enough() {
  preinstall app
  publish security app 2
  sed -i s/test-security/epel/ /etc/yum.repos.d/security.repo
  rejected 'base repositories have no advisories'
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
