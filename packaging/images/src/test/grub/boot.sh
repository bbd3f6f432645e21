#!/usr/bin/env bash
# Usage: boot.sh DIR
#
# Boots the machine that SystemdMachine unpacked into DIR, through the BIOS and GRUB, until it powers off.
set -euo pipefail
here=$(cd "$(dirname "$0")" && pwd)
cd "$1"
in_guest() { unshare --map-root-user --root root "$@"; }

# The packages are only unpacked, so this does what their maintainer scripts would have.
kernel=$(ls root/usr/lib/modules)
cp root/usr/share/base-passwd/passwd.master root/etc/passwd
cp root/usr/share/base-passwd/group.master root/etc/group
tr -d - </proc/sys/kernel/random/uuid >root/etc/machine-id
ln -sf mawk root/usr/bin/awk
[ -L root/var/run ] || rmdir root/var/run
ln -sfT /run root/var/run
in_guest /sbin/depmod "$kernel"
in_guest /sbin/ldconfig

cp "$here"/{scenario,host,os-updates,trial,../guest}.sh root/
cat >root/etc/systemd/system/scenario.service <<'UNIT'
[Unit]
Wants=dbus.service systemd-logind.service multi-user.target
After=dbus.service systemd-logind.service multi-user.target

[Service]
ExecStart=/scenario.sh
UNIT
ln -sf /dev/null root/etc/systemd/system/getty.target

# Emulation on a busy machine is slow enough to trip the kernel's and systemd's timeouts.
# With random addresses, QEMU translates each program again, which takes three times as long.
arguments='rootwait rw console=ttyS0 quiet mitigations=off norandmaps nokaslr init_on_alloc=0 systemd.unit=scenario.service'
arguments+=' no_timer_check nvme_core.io_timeout=900 systemd.default_timeout_start_sec=900 systemd.service_watchdogs=0'
mkdir -p root/boot/grub
cp -r root/usr/lib/grub/i386-pc root/boot/grub/
printf '%s\n' GRUB_TIMEOUT=0 GRUB_TERMINAL=console "GRUB_CMDLINE_LINUX='$arguments'" 'GRUB_CMDLINE_LINUX_DEFAULT=iommu=soft' >root/etc/default/grub
# The first boot replaces this with the output of update-grub. The cloud kernel needs no initrd.
printf '%s\n' "linux /boot/vmlinuz-$kernel root=/dev/nvme0n1 $arguments iommu=soft" boot >root/boot/grub/grub.cfg
in_guest grub-mkimage --format i386-pc --prefix '(hd1)/boot/grub' --output /boot/grub/core.img biosdisk ext2
cat root/boot/grub/{i386-pc/boot.img,core.img} >loader
truncate -s 8M loader

export LD_LIBRARY_PATH=$PWD/tools/usr/lib/x86_64-linux-gnu
export QEMU_MODULE_DIR=$LD_LIBRARY_PATH/qemu MKE2FS_CONFIG=tools/etc/mke2fs.conf
unshare --map-root-user tools/sbin/mke2fs -q -F -t ext4 -d root disk 2G
timeout 170m tools/usr/bin/qemu-system-x86_64 -accel tcg -m 1024 -nodefaults -nic none -display none -vga std \
  -L tools/usr/share/qemu -L tools/usr/share/seabios \
  -drive file=loader,format=raw,if=none,id=loader -device ide-hd,drive=loader,bootindex=1 \
  -drive file=disk,format=raw,if=none,id=disk,cache=unsafe -device nvme,drive=disk,serial=disk,bootindex=2 \
  -serial file:console.log -serial file:scenario.log || {
  tail console.log scenario.log
  exit 1
}
