# shellcheck shell=bash
# The checks of the package `host`. Each builds on the one before it.

SLEEPER=$'[Service]\nExecStart=/bin/sleep infinity\n[Install]\nWantedBy=multi-user.target'

prepare_host() {
  update-grub
  echo "$SLEEPER" | tee /usr/lib/systemd/system/{demo,unwanted}.service >/dev/null
  echo loop >/etc/modules-load.d/loop.conf
  echo nbd >/etc/modules-load.d/nbd.conf
  modprobe -a loop nbd
  install -m 640 -o 12 -g 123 /etc/passwd /etc/app.conf
  setfacl -m u:34:r /etc/app.conf
  containerd config default | sed 's/SystemdCgroup = false/SystemdCgroup = true/' >/etc/containerd/config.toml
  systemctl enable --now demo unwanted containerd
}

has_argument() { test "$(tr ' ' '\n' </proc/cmdline | grep -cxF -- "$1")" = 1; }
environment_of() { tr '\0' '\n' <"/proc/$(systemctl show --value -p MainPID "$1")/environ"; }

LIVE=(
  sysctl.conf $'vm.swappiness = 10\nkernel.shmmni = 8192\nvm.dirty_bytes = 0x4000000\nnet.bridge.bridge-nf-call-arptables = 0'
  modules.conf br_netfilter
  files.conf '/etc/app.conf file_app' file_app managed
  ulimit.conf 'memlock: 128'
  unit_own.service "$SLEEPER"
  units.conf $'own enabled\nunwanted masked'
)

live_settings_are_in_effect() {
  test "$(sysctl -n vm.swappiness kernel.shmmni vm.dirty_bytes net.bridge.bridge-nf-call-arptables | xargs)" = '10 8192 67108864 0'
  systemctl is-active --quiet own
  fails systemctl is-active --quiet unwanted
}

sysctls_modules_files_and_units_need_no_reboot() {
  configure host "${LIVE[@]}"
  roll_out host
  stays_up
  live_settings_are_in_effect
  test "$(cat /etc/app.conf) $(stat -c '%a %u:%g' /etc/app.conf)" = 'managed 640 12:123'
  getfacl -np /etc/app.conf | grep -q user:34:r
}

drift_in_the_running_system_is_found_and_repaired() {
  sysctl -q vm.swappiness=33
  systemctl stop own
  answers recheck host drifted
  grep -q 'vm.swappiness is 33, not 10' /agent.out
  grep -q 'own.service is inactive' /agent.out
  agent config host
  live_settings_are_in_effect
}

an_edit_restarts_an_own_unit() {
  configure host "${LIVE[@]}" service_own.conf $'[Service]\nEnvironment=EDITED=yes'
  answers needs-interrupt host live
  agent config host
  environment_of own | grep -q EDITED=yes
}

a_value_that_the_kernel_rejects_undoes_the_edit() {
  etc >/etc-now
  configure host "${LIVE[@]}" file_app other grub.conf nosmt sysctl.conf $'kernel.shmmni = 100\nvm.swappiness = 999'
  fails agent config host
  grep -q 'sysctl.conf, line 2: the kernel rejected' /agent.log
  etc | diff /etc-now -
  live_settings_are_in_effect
}

removing_keys_restores_the_running_system() {
  configure host
  answers needs-interrupt host drain
  stage config host
  test "$(sysctl -n vm.swappiness kernel.shmmni vm.dirty_ratio | xargs)" = '60 4096 20'
  test ! -e /sys/module/br_netfilter
  fails systemctl is-active --quiet own
  systemctl is-active --quiet unwanted
  etc | diff /etc-before -
}

# rejects MESSAGE [KEY VALUE]...
rejects() {
  configure host "${@:2}"
  fails agent config host
  grep -q "$1" /agent.log
}

what_the_host_cannot_take_is_rejected_first() {
  rejects 'service_demo.conf, line 2: Unknown key' service_demo.conf $'[Service]\nLimitNOFLE=5'
  rejects 'has no unit dmeo.service' service_dmeo.conf '[Service]'
  rejects 'line 1: kernel .* has no module nothing' modules.conf nothing
  rejects 'would also reset' containerd_cri.toml $'[plugins."io.containerd.grpc.v1.cri"]\nmax_concurrent_downloads = 9'
  rejects 'more than one ExecStart' service_demo.conf $'[Service]\nExecStart=/bin/true'
  rejects 'flag provided but not defined' service_containerd.conf $'[Service]\nExecStart=\nExecStart=/usr/bin/containerd --loglevel debug'
  rejects 'module overlay cannot be blacklisted' blacklist.conf 'blacklist overlay'
  mount -o bind,ro /etc /etc
  trap 'umount /etc' EXIT
  rejects 'is read-only' sysctl.conf 'vm.swappiness = 10'
  etc | diff /etc-before -
}

a_revert_before_the_reboot_needs_none() {
  configure host grub.conf nosmt service_demo.conf $'[Service]\nNice=1'
  agent config host
  answers needs-interrupt host interrupt
  configure host
  roll_out host
  stays_up
}

a_service_restart_satisfies_a_drop_in() {
  configure host service_demo.conf $'[Service]\nEnvironment=TUNED=yes'
  answers needs-interrupt host interrupt
  agent config host
  fails agent post-interrupt-check host
  interrupt host '{"type":"service_restart","services":["demo"]}'
  stage post-interrupt host
  environment_of demo | grep -q TUNED=yes
  configure host service_demo.conf $'[Service]\nEnvironment=TUNED=yes' files.conf '/etc/demo.conf file_a restart=demo' file_a a
  agent config host
  answers needs-interrupt host interrupt
  grep -q 'demo.service needs a restart for /etc/demo.conf' /agent.out
}

AT_BOOT=(
  blacklist.conf nbd
  module_options.conf 'loop max_part=7'
  containerd_debug.toml $'[debug]\naddress = "/run/containerd/debug.sock"'
  mirrors.conf 'registry.test http://127.0.0.1:5999'
)

ARGUMENTS=$'iommu=pt\nquiet demo.list=a;b$c console=tty0'

a_kernel_argument_asks_for_a_reboot() {
  VERSION=1.0.0 configure host "${LIVE[@]}" "${AT_BOOT[@]}" grub.conf "$ARGUMENTS"
  roll_out host
  fails has_argument iommu=pt
  will_reboot
}

it_is_in_effect_after_exactly_one_reboot() {
  rebooted_once
  local each
  for each in iommu=pt quiet "demo.list=a;b\$c" console=tty0 console=ttyS0; do has_argument "$each"; done
  fails has_argument iommu=soft
  live_settings_are_in_effect
  test ! -e /sys/module/nbd
  test "$(</sys/module/loop/parameters/max_part)" = 7
  test -S /run/containerd/debug.sock
  journalctl -b -u containerd | grep -q 'ConfigPath:/etc/containerd/certs.d'
  ctr --debug images pull --hosts-dir /etc/containerd/certs.d registry.test/app:1 2>&1 | grep -q 127.0.0.1:5999/v2/app
  stage post-interrupt host
  answers needs-interrupt host live
}

an_upgrade_from_1_0_0_needs_no_drain() {
  configure host "${LIVE[@]}" "${AT_BOOT[@]}" grub.conf "$ARGUMENTS"
  answers needs-interrupt host live
  agent config host
  answers needs-interrupt host live
}

# The host loads nf_conntrack late, and writes containerd's config at each boot, as on EKS.
its_removal_asks_for_a_reboot() {
  modprobe nf_conntrack
  grep -v '# nodewright:imports$' /etc/containerd/config.toml | sed '/^# nodewright:imports replaced/d' >/generated.toml
  cp /etc/containerd/config.toml /marked.toml
  printf '%s\n' '[Unit]' Before=containerd.service '[Service]' Type=oneshot 'ExecStart=cp /generated.toml /etc/containerd/config.toml' \
    '[Install]' WantedBy=multi-user.target >/etc/systemd/system/nodeadm-config.service
  systemctl enable nodeadm-config
  configure host "${LIVE[@]}" "${AT_BOOT[@]}" sysfs.conf 'kernel/mm/transparent_hugepage/enabled = never' \
    sysctl.conf "${LIVE[1]}"$'\nnet.netfilter.nf_conntrack_generic_timeout = 77\nnet.ipv4.conf.*.arp_notify = 1'
  roll_out host
  will_reboot
}

it_is_gone_after_exactly_one_reboot() {
  rebooted_once
  fails has_argument iommu=pt
  has_argument iommu=soft
  has_argument quiet
  answers recheck host clean
}

late_modules_generated_config_and_sysfs_survive_it() {
  test "$(sysctl -n net.netfilter.nf_conntrack_generic_timeout net.ipv4.conf.lo.arp_notify | xargs)" = '77 1'
  grep -qF '[never]' /sys/kernel/mm/transparent_hugepage/enabled
  test -S /run/containerd/debug.sock
  systemctl disable nodeadm-config
  rm /etc/systemd/system/nodeadm-config.service
  cp /marked.toml /etc/containerd/config.toml
}

uninstalling_restores_etc() {
  stage uninstall host
  etc | diff /etc-before -
  getfacl -np /etc/app.conf | grep -q user:34:r
  test -e /sys/module/nbd
  fails grep -F '[never]' /sys/kernel/mm/transparent_hugepage/enabled
  # A module keeps its options until the reboot, and later watchdogs would wait for that.
  touch /run/reboot-next
}

# eventually COMMAND...
eventually() { until "$@"; do ((SECONDS < 3600)) && sleep 10 || return; done; }
is_unwatched() { test ! -e /var/lib/nodewright/host/watchdogs/test_host; }

a_change_that_stops_containerd_is_reverted_once() {
  systemctl restart containerd
  configure host revert-after 30s service_containerd.conf $'[Service]\nExecStartPre=/bin/false'
  agent config host
  fails systemctl restart containerd
  eventually is_unwatched
  systemctl is-active --quiet containerd
  fails agent config host
  grep -q 'the host reverted this change, because' /agent.log
  etc | diff /etc-before -
}

an_outage_is_not_blamed_on_a_change_that_awaits_its_restart() {
  configure host revert-after 30s service_demo.conf $'[Service]\nNice=2'
  agent config host
  sleep 60
  systemctl stop containerd
  sleep 75
  test -e /etc/systemd/system/demo.service.d/zz-nodewright-test_host.conf
  systemctl start containerd
  systemctl restart demo
  eventually is_unwatched
  answers recheck host clean
}

a_blacklist_reaches_the_initramfs() {
  local image
  image=/boot/initrd.img-$(uname -r)
  printf '%s\n' MODULES=list BUSYBOX=n COMPRESS=gzip COMPRESSLEVEL=1 >/etc/initramfs-tools/conf.d/small
  touch "$image"
  configure host blacklist.conf nouveau
  agent config host
  lsinitramfs "$image" | grep -q modprobe.d/zz-nodewright
}

has_option() { lsinitramfs "$1" | grep -q zz-nodewright-loop.max_part; }

only_the_trial_entry_gets_new_arguments_and_a_new_initramfs() {
  configure host revert-after 1m module_options.conf 'options loop max_part=3' grub.conf nosmt
  roll_out host
  has_option /boot/nodewright-trial.img
  fails has_option "/boot/initrd.img-$(uname -r)"
  test "$(grep -c nosmt /boot/grub/grub.cfg)" = 1
  will_reboot
}

they_become_permanent_without_a_further_stage() {
  rebooted_once
  has_argument nosmt
  eventually is_unwatched
  has_option "/boot/initrd.img-$(uname -r)"
  grep -m 1 -E '^\s*linux' /boot/grub/grub.cfg | grep -q nosmt
  fails grep -q nodewright-trial /boot/grub/grub.cfg
  test ! -e /boot/nodewright-trial.img
  answers recheck host clean
}

a_trial_boot_panics() {
  configure host revert-after 1m module_options.conf 'options loop max_part=7 max_loop=9' blacklist.conf nbd grub.conf 'nosmt init=/bin/false'
  roll_out host
  systemctl daemon-reload
  systemctl show -p After modprobe@nbd.service | grep -q nodewright-failed-trial
  will_reboot
}

the_next_boot_has_neither_its_arguments_nor_its_module_settings() {
  rebooted_once
  has_argument nosmt
  journalctl -b -t systemd-modules-load | grep -q "Inserted module 'nbd'"
  test "$(</sys/module/loop/parameters/max_part)" = 3
  eventually is_unwatched
  fails grep -r nbd /etc/modprobe.d
  fails grep modprobe.d /proc/mounts
  test ! -e /etc/systemd/system/modprobe@.service.d
  fails agent post-interrupt host
  grep -q 'did not come up with the new kernel arguments or modules' /agent.log
}
