# machine.sh - the init process (PID 1) of a sandbox node. Uses the functions of mounts.sh.
#
# usage: machine.sh NODE NAME IMAGES JDK XATTR
#
# Runs in new mount, PID, IPC, UTS and network namespaces. Prints READY when the node is up, then
# waits for a reboot or poweroff command. The node is down once this process exits.
#   NODE         the node's directory: host is its root, usr holds its changes to /usr, and boot-id
#                holds the ID of this boot
#   NAME         the host name
#   IMAGES, JDK  directories of the local machine that containers need
#   XATTR        an extra overlay mount option with a leading comma, or empty

set -euo pipefail
export PATH=/usr/sbin:/usr/bin:/sbin:/bin
umask 022

node=$1 name=$2 images=$3 jdk=$4 xattr=$5
host=$node/host
shared=$host/run/sandbox # directories of the local machine that containers need

# The kernel is shared with the local machine, so the node gets a private copy of /proc/sys. Each
# boot resets the copy to the local machine's values.
mount_kernel_settings() {
  local settings=$node/proc-sys part
  mkdir -p "$host/proc" "$host/sys"
  mount -t proc proc "$host/proc"
  mkdir -p "$settings"
  mount -t tmpfs -o mode=755 tmpfs "$settings" # a thousand small files are slow to write to disk
  cp -rT --no-preserve=all "$host/proc/sys" "$settings" 2>/dev/null || true
  cp "$node/boot-id" "$settings/kernel/random/boot_id"
  echo "$name" >"$settings/kernel/hostname"
  mount --bind "$host/proc/sys/kernel/random/uuid" "$settings/kernel/random/uuid"
  mount --rbind "$settings" "$host/proc/sys"
  # Packages compare the boot time with their files to tell whether a reboot is needed.
  sed "s/^btime .*/btime $(date +%s)/" "$host/proc/stat" >"$node/proc-stat"
  mount --bind "$node/proc-stat" "$host/proc/stat"
  [ ! -e "$host/proc/sysrq-trigger" ] || mount --bind /dev/null "$host/proc/sysrq-trigger"
  for part in acpi bus fs irq mtrr; do
    [ ! -e "$host/proc/$part" ] || mount --bind -o ro "$host/proc/$part" "$host/proc/$part" || true
  done
  mount -t sysfs -o ro sysfs "$host/sys" || true
}

# Empties /run and /tmp, as a real boot does.
clear_run() {
  find "$host/run" "$host/tmp" -mindepth 1 -delete 2>/dev/null || true
  mkdir -p "$host/run/lock" "$host/run/sandbox"
}

# The node has no service manager or boot loader, so scripts stand in for their
# commands. Existing files are kept, because a package may have replaced them.
install_host_commands() {
  local folder=$host/usr/local/sbin name
  mkdir -p "$folder"
  for name in systemctl service update-grub; do
    [ -e "$folder/$name" ] || install -m 755 "$node/scripts/$name.sh" "$folder/$name"
  done
  for name in reboot poweroff halt shutdown; do
    [ ! -e "$folder/$name" ] || continue
    printf '#!/bin/sh\nexec /usr/local/sbin/systemctl reboot\n' >"$folder/$name"
    chmod +x "$folder/$name"
  done
}

# Applies /etc/sysctl.d to the node's copy of /proc/sys, as systemd-sysctl does at boot.
apply_sysctl_files() {
  local file line path setting='^[[:space:]]*-?([[:alnum:]_./-]+)[[:space:]]*=[[:space:]]*(.*)$'
  for file in /etc/sysctl.d/*.conf; do
    [ -f "$file" ] || continue
    while IFS= read -r line || [ -n "$line" ]; do
      [[ $line =~ $setting ]] || continue
      path=/proc/sys/${BASH_REMATCH[1]//.//}
      [ ! -f "$path" ] || printf '%s\n' "${BASH_REMATCH[2]}" >"$path" || true
    done <"$file"
  done
}

# Takes the kernel command line from the boot entry, as GRUB does.
apply_boot_entry() {
  mkdir -p /boot/grub
  [ -f /boot/grub/grub.cfg ] || /usr/local/sbin/update-grub
  sed -n "s/'//g; s/^linux [^ ]* //p" /boot/grub/grub.cfg >/run/sandbox/cmdline
  mount --bind /run/sandbox/cmdline /proc/cmdline
}

await_orders() {
  local order
  mkfifo -m 600 /run/sandbox/control
  exec 8<>/run/sandbox/control # also open for writing, so that reads never see EOF
  echo READY
  while read -r order <&8; do
    case $order in
      reboot | poweroff) exit ;;
    esac
  done
}

mount --bind "$host" "$host"
clear_run
mount_usr "$node" "$xattr"
install_host_commands
mount_devices "$host"
mount_kernel_settings
show "$images" "$shared/images"
show "$node/scripts" "$shared/scripts"
show "$jdk" "$shared/jdk"
enter_root "$host"
mount --make-rshared /
apply_boot_entry
apply_sysctl_files
hostname "$name"
ip link set lo up 2>/dev/null || true
await_orders
