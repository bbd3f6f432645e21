#!/bin/sh
# Stub for reboot: changes the boot ID and the kernel command line, then dies of SIGTERM as in a real shutdown.
echo reboot >>/run/trial/calls
sed 's/^..../0000/' /proc/sys/kernel/random/boot_id >/run/trial/boot_id
tr 0-9 1-90 </run/trial/boot_id >/proc/sys/kernel/random/boot_id
[ ! -f /boot/grub/grub.cfg ] || sed -n "s/'//g; s/^linux [^ ]* //p" /boot/grub/grub.cfg >/proc/cmdline
kill -TERM $$
