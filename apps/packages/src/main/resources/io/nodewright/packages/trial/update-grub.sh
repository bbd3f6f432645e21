#!/bin/sh
# Stub for update-grub: writes the kernel command line of the next boot.
# shellcheck disable=SC1090 # files of the host
for file in /etc/default/grub /etc/default/grub.d/*.cfg; do [ ! -f "$file" ] || . "$file"; done
echo "linux /vmlinuz ro $GRUB_CMDLINE_LINUX $GRUB_CMDLINE_LINUX_DEFAULT" >/boot/grub/grub.cfg
