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
