#!/bin/sh
# Stub for reboot: changes the boot ID, then dies of SIGTERM as it would during a real shutdown.
echo reboot >>/run/trial/calls
sed 's/^..../0000/' /proc/sys/kernel/random/boot_id >/run/trial/boot_id
tr 0-9 1-90 </run/trial/boot_id >/proc/sys/kernel/random/boot_id
kill -TERM $$
