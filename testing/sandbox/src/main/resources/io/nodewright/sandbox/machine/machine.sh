# machine.sh - the init process (PID 1) of a sandbox node.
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

# show SOURCE TARGET: bind-mounts a local directory read-only. The remount can fail if the source
# mount has locked flags; the directory then keeps the source's mount options.
show() {
  mkdir -p "$2"
  mount --rbind "$1" "$2"
  mount -o remount,bind,ro "$2" 2>/dev/null || true
}

# Without root, overlayfs cannot copy up a directory that belongs to the real root user. Creating the
# usual install locations in the upper layer makes them writable.
prepare_upper() {
  mkdir -p usr/upper/local/sbin
  [ ! -O /usr ] || return 0
  { find /usr /usr/local /usr/lib/{systemd,udev} -maxdepth 2 -type d -print0 2>/dev/null || true; } |
    sed -z 's|^/usr|usr/upper|' | xargs -0 mkdir -p
}

# overlay DIR: makes /usr/DIR writable on the node. Paths are relative to the node's directory,
# because mount options cannot contain commas or colons.
overlay() {
  local dir=$1 entry
  mkdir -p "usr/upper$dir" "usr/work$dir"
  if ! grep -qF " /usr$dir/" /proc/self/mounts; then
    mount -t overlay overlay "host/usr$dir" \
      -o "lowerdir=/usr$dir,upperdir=usr/upper$dir,workdir=usr/work$dir$xattr" && return
    echo "cannot mount an overlay of /usr$dir. This needs Linux 5.11 or later, and $node must not be" \
      "on overlayfs or NFS; set NODEWRIGHT_SANDBOX_DIR (for the demo, TMPDIR) to another file system" >&2
    exit 1
  fi
  # A user namespace cannot overlay a directory that has mounts below it, as /usr has on WSL.
  mount --bind "usr/upper$dir" "host/usr$dir"
  for entry in "/usr$dir"/*; do
    if [ -e "host$entry" ] && [ ! -d "host$entry" ] || [ -L "host$entry" ]; then
      continue # from an earlier boot
    elif [ -L "$entry" ]; then
      cp -P "$entry" "host$entry"
    elif [ -d "$entry" ]; then
      overlay "${entry#/usr}"
    else
      ln -s "/run/sandbox$entry" "host$entry"
    fi
  done
}

mount_usr() {
  cd "$node"
  [ -d usr/upper ] || prepare_upper
  overlay ''
}

# Exposes only harmless devices. Writes to /dev/kmsg are discarded.
mount_devices() {
  local device
  mkdir -p "$host/dev"
  mount -t tmpfs -o mode=755 tmpfs "$host/dev"
  for device in null zero full random urandom tty; do
    : >"$host/dev/$device"
    mount --bind "/dev/$device" "$host/dev/$device"
  done
  : >"$host/dev/kmsg"
  mount --bind /dev/null "$host/dev/kmsg"
  mkdir "$host/dev/pts" "$host/dev/shm"
  mount -t devpts -o newinstance,ptmxmode=0666,mode=620 devpts "$host/dev/pts" || true
  mount -t tmpfs -o mode=1777 tmpfs "$host/dev/shm"
  ln -s pts/ptmx "$host/dev/ptmx"
  ln -s /proc/self/fd "$host/dev/fd"
  ln -s /proc/self/fd/0 "$host/dev/stdin"
  ln -s /proc/self/fd/1 "$host/dev/stdout"
  ln -s /proc/self/fd/2 "$host/dev/stderr"
}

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

enter_root() {
  cd "$host"
  mkdir -p run/computer
  pivot_root . run/computer
  cd /
  umount --lazy /run/computer
  rmdir /run/computer
  mount --make-rshared /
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
mount_usr
install_host_commands
mount_devices
mount_kernel_settings
show /usr "$shared/usr"
show "$images" "$shared/images"
show "$node/scripts" "$shared/scripts"
show "$jdk" "$shared/jdk"
enter_root
apply_boot_entry
apply_sysctl_files
hostname "$name"
ip link set lo up 2>/dev/null || true
await_orders
