# shellcheck shell=bash

test_keeps_edited_conffiles_and_automatic_marks() {
  CONFFILE=first publish main app 1
  preinstall app
  apt-mark auto app
  echo edited >/etc/app.conf
  CONFFILE=second publish security app 2
  configure
  has app=2
  test "$(</etc/app.conf) $(apt-mark showauto)" = 'edited app'
}

test_obeys_pins_and_phasing_but_no_pin_lifts_a_hold() {
  preinstall pinned phased kubelet free
  for name in pinned kubelet free; do publish main $name 2; done
  publish main phased 2 'Phased-Update-Percentage: 0'
  echo 0123456789abcdef0123456789abcdef >/etc/machine-id
  printf 'Package: pinned\nPin: version 1\nPin-Priority: 900\n' >/etc/apt/preferences
  printf 'Package: kubelet\nPin: version 2\nPin-Priority: 2000\n' >/etc/apt/preferences.d/kubelet
  set_key updates all
  configure
  has pinned=1 phased=1 kubelet=1 free=2
}

test_finishes_an_interrupted_run() {
  preinstall app
  publish main app 2 'Depends: extra'
  publish main extra 1
  publish security base 2
  dpkg --unpack /repo/main/app_2_all.deb
  answers recheck drifted
  configure
  has app=2 extra=1 base=2
}

test_rolls_back_a_runtime_that_failed_to_install_from_the_cache() {
  preinstall runc
  set_key updates none
  configure
  cp /repo/main/runc_1_all.deb /var/cache/apt/archives
  withdraw runc 1
  SCRIPT=false publish main runc 1:2
  set_key updates all
  set_key allow runc
  fails config 'could not install the updates: .*runc.*; see /var/log/'
  set_key updates none
  set_key allow
  answers needs_interrupt drain
  roll_back
  has runc=1
  answers needs_interrupt live
}

test_holds_the_kernel_unless_the_gpu_module_is_rebuilt() {
  preinstall linux-image-generic
  publish security linux-image-generic 2
  install -D /dev/null "/lib/modules/$(uname -r)/kernel/nvidia.ko.zst"
  configure
  printed 'nothing would rebuild the NVIDIA module'
  has linux-image-generic=1
  mkdir -p /var/lib/dkms/nvidia/550/source
  configure
  has linux-image-generic=2
}

test_an_empty_security_source_is_clean() {
  answers recheck clean
}

test_security_takes_point_releases_and_the_fix_instead_of_a_phased_successor() {
  preinstall point halted pinned
  echo VERSION_CODENAME=woody >/etc/os-release
  mkdir /repo/release
  echo 'deb [trusted=yes] file:/repo/release ./' >>/etc/apt/sources.list
  printf 'Package: pinned\nPin: version 1\nPin-Priority: 900\n' >/etc/apt/preferences
  publish release point 2
  publish security pinned 2
  publish security halted 2
  publish main halted 3 'Phased-Update-Percentage: 0'
  index
  rm /tmp/published
  sed -i 's/^Suite: .*/Suite: stable\nCodename: woody\nLabel: Debian/' /repo/release/Release
  configure
  has point=2 halted=2 pinned=1
  printed 'held back: pinned'
}

test_a_corrected_package_replaces_a_broken_one() {
  preinstall app other
  SCRIPT=false publish security app 2
  publish security other 2
  fails config 'could not install'
  fails config 'cannot be finished'
  publish security app 3
  configure
  has app=3 other=2
  answers needs_interrupt live
  printed '^nodewright.pin=.{10}$'
}

test_the_old_list_of_a_dead_source_is_not_used() {
  preinstall app other
  publish main other 2
  publish security app 2
  sed -i s/file:/copy:/ /etc/apt/sources.list
  index
  apt-get update
  rm -r /tmp/published /repo/main
  set_key updates all
  configure
  has app=2 other=1
}

test_a_program_that_runs_a_replaced_file_is_reported() {
  cp /usr/bin/bash /usr/bin/daemon
  daemon -c 'rm /usr/bin/daemon; sleep 600; true' &
  eventually test ! -e /usr/bin/daemon
  answers recheck clean
  printed '^nodewright.inactive=1 daemon$'
}

test_an_update_that_cannot_fit_is_not_begun() {
  preinstall app
  publish security app 2 'Installed-Size: 2000000000'
  fails config 'MiB in /usr, but only'
  has app=1
}

test_the_journal_does_not_grow() {
  preinstall app
  for version in 2 3 4 5; do publish security app $version && configure; done
  test "$(grep -c app /var/lib/nodewright/os-updates/*/journal)" = 3
  set_key updates none
  roll_back
  has app=1
}

test_a_corrected_kernel_replaces_one_whose_script_fails() {
  boot "$(release 1)"
  publish_kernel main 1
  preinstall_kernel
  publish_kernel security 2 'exit 11'
  fails config 'could not install'
  publish_kernel security 3
  configure
  has_kernels 1 3
}

test_fixes_that_the_resolver_does_not_offer_are_reported() {
  boot "$(release 1)"
  preinstall app lib
  publish security app 2
  publish security lib 2 'Depends: absent'
  publish_kernel security 2
  echo 'APT::Default-Release "test-main"; quiet "2";' >/etc/apt/apt.conf.d/99local
  echo 'deb [trusted=yes] file:/retired ./' >>/etc/apt/sources.list
  for updates in security all; do
    set_key updates $updates
    answers recheck clean
    printed '^nodewright.held=3 app lib linux-image-6.1.0-2-amd64$'
  done
}

test_old_kernels_go_with_their_shared_headers_and_modules() {
  release() { echo "6.8.0-100$1-nvidia-64k"; }
  for n in 1 2 3; do
    publish_kernel main $n
    publish main linux-nvidia-headers-6.8.0-100$n 1
    publish main "lustre-client-modules-$(release $n)" 1 "Depends: linux-image-$(release $n), linux-nvidia-headers-6.8.0-100$n"
  done
  dpkg --install /repo/main/*-6.8*.deb
  apt-mark auto '~n-6.8'
  boot "$(release 3)"
  configure
  has_kernels 2 3
}

test_a_kernel_needs_the_extra_modules_that_are_loaded() {
  boot "$(release 1)"
  mkdir -p /sys/module/ib_ipoib
  echo /lib/modules/1/kernel/ib_ipoib.ko.zst >"/var/lib/dpkg/info/linux-modules-extra-$(release 1).list"
  touch "/boot/vmlinuz-$(release 2)"
  fails config 'loaded now: ib_ipoib'
}

test_a_recovery_takes_another_source_only_if_it_must() {
  preinstall app tool-dkms
  SCRIPT=false publish security app 2
  fails config 'could not install'
  publish security app 3
  publish main app 4
  publish main tool-dkms 2
  configure
  has app=3 tool-dkms=1
  SCRIPT=false publish security app 5
  fails config 'could not install'
  publish main app 6
  configure
  has app=6
}

test_after_an_uninstall_a_failed_kernel_is_skipped_only_until_the_next() {
  local defaults=/etc/default/grub.d/zzz-nodewright-kernel.cfg
  boot "$(release 1)"
  set_key updates none
  configure
  touch /boot/vmlinuz-{"$(release 1)","$(release 2)"}
  install -D <(release 1) "/var/lib/nodewright/host/claims/kernel/default/owners/$(ls /var/lib/nodewright/os-updates)"
  install -D <(echo GRUB_DEFAULT=old) $defaults
  step uninstall
  [[ $(sh -ec ". $defaults; echo \$GRUB_DEFAULT") == old ]]
  touch "/boot/vmlinuz-$(release 10)"
  [[ -z $(sh -ec ". $defaults; echo \$GRUB_DEFAULT") && ! -e $defaults ]]
}
