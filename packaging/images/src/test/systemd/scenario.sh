#!/bin/bash
# Runs in the guest of SystemdTest at each boot, and prints PASS or FAIL for each check.
[ -f /image.command ] || { echo 'This script runs only inside the test VM.' >&2; exit 2; }
exec >/dev/ttyS1 2>&1

# shellcheck source=packaging/images/src/test/guest.sh
. /guest.sh

# configure PACKAGE KEY VALUE
configure() {
  mkdir -p "/packages/$1/configmaps"
  echo "$3" >"/packages/$1/configmaps/$2"
}

service_restart_applies_the_dropin() {
  printf '[Service]\nType=exec\nExecStart=sleep infinity\n' >/etc/systemd/system/demo.service
  systemctl start demo
  configure systemd-dropin unit demo.service
  configure systemd-dropin override.conf $'[Service]\nEnvironment=TUNED=yes'
  agent config systemd-dropin
  interrupt systemd-dropin '{"type":"service_restart","services":["demo"]}'
  grep -q TUNED=yes "/proc/$(systemctl show --value -p MainPID demo)/environ"
}

missing_unit_fails() {
  fails interrupt missing '{"type":"service_restart","services":["missing"]}'
  grep -q 'missing.service not found' /agent.log
  test ! -e "$STATE/interrupts/flags/test-1_missing_1.0.0/service_restart_1.complete"
}

restart_all_services_applies_sysctls() {
  configure sysctl-lite sysctl.conf 'vm.swappiness = 11'
  agent config sysctl-lite
  interrupt sysctl-lite '{"type":"restart_all_services"}'
  test "$(sysctl -n vm.swappiness)" = 11
}

restart_all_services_without_procps() {
  rm -f /etc/init.d/procps /lib/systemd/system/procps.service
  systemctl daemon-reload
  echo 'vm.vfs_cache_pressure = 77' >/etc/sysctl.d/other.conf
  interrupt other '{"type":"restart_all_services"}'
  test "$(sysctl -n vm.vfs_cache_pressure)" = 77
}

replaced_file_keeps_its_acl() {
  local before file=/etc/zürich.conf
  install -m 640 -o 12 -g 123 /dev/null "$file"
  setfacl -m u:34:r "$file"
  before=$(getfacl -p "$file")
  install -D -m 640 /etc/passwd "/packages/file-tree/root_dir$file"
  agent post-interrupt file-tree
  cmp /etc/passwd "$file"
  test "$(getfacl -p "$file")" = "$before"
}

noexec_is_named() {
  mount -o bind,noexec /packages/file-tree /packages/file-tree
  fails agent apply file-tree
  grep -q 'mounted noexec' /agent.log
}

# The pod restarts after the reboot, and may restart again.
reboot_happens_once() {
  interrupt reboot '{"type":"node_restart"}'
  grep -q 'the host has rebooted' /agent.log
  interrupt reboot '{"type":"node_restart"}'
  grep -q 'already done' /agent.log
  test "$(wc -l </boots)" = 2
}

echo >>/boots
case $(wc -l </boots) in
  1)
    check service_restart_applies_the_dropin
    check missing_unit_fails
    check restart_all_services_applies_sysctls
    check restart_all_services_without_procps
    check replaced_file_keeps_its_acl
    check noexec_is_named
    interrupt reboot '{"type":"node_restart"}'
    sleep 120 # the shutdown ends this script
    ;;
  2) check reboot_happens_once ;;
esac
systemctl poweroff --force
