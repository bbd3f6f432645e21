#!/usr/bin/env bash
# Usage: boot.sh DIR
#
# Boots the machine that SystemdMachine unpacked into DIR and waits until it powers off.
set -euo pipefail
here=$(cd "$(dirname "$0")" && pwd)
cd "$1"

cp root/usr/share/base-passwd/passwd.master root/etc/passwd
cp root/usr/share/base-passwd/group.master root/etc/group
tr -d - </proc/sys/kernel/random/uuid >root/etc/machine-id
cp -r "$here/../../../../../samples/packages" "$here/scenario.sh" "$here/../guest.sh" root/
cat >root/etc/systemd/system/scenario.service <<'UNIT'
[Unit]
Wants=dbus.service systemd-logind.service
After=dbus.service systemd-logind.service

[Service]
ExecStart=/scenario.sh
UNIT

export LD_LIBRARY_PATH=$PWD/tools/usr/lib/x86_64-linux-gnu
export QEMU_MODULE_DIR=$LD_LIBRARY_PATH/qemu MKE2FS_CONFIG=tools/etc/mke2fs.conf
unshare --map-root-user tools/sbin/mke2fs -q -t ext4 -d root disk 1G
# Emulation on a busy machine is slow enough to trip the kernel's and systemd's timeouts.
# With random addresses, QEMU translates each program again, which takes three times as long.
patience='no_timer_check nvme_core.io_timeout=900 systemd.default_timeout_start_sec=900 systemd.service_watchdogs=0'
nice -n 19 timeout 30m tools/usr/bin/qemu-system-x86_64 -accel tcg -m 768 -nodefaults -nic none -display none \
  -L tools/usr/share/qemu -L tools/usr/share/seabios -kernel kernel/boot/vmlinuz-* \
  -append "root=/dev/nvme0n1 rootwait rw console=ttyS0 quiet mitigations=off norandmaps nokaslr init_on_alloc=0 systemd.unit=scenario.service $patience" \
  -drive file=disk,format=raw,if=none,id=disk,cache=unsafe -device nvme,drive=disk,serial=disk \
  -serial file:console.log -serial file:scenario.log || {
  tail console.log scenario.log
  exit 1
}
