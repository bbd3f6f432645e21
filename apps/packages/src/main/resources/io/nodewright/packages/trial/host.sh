# host.sh - sets up the disposable host of `package run` and the agent's container on it.
# Uses the functions of mounts.sh.
#
# usage: host.sh WORK JAVA [SOURCE NAME]...
#
# Runs as root in a user namespace, with new mount, PID, IPC, UTS and network namespaces.
# WORK/host is the host's root, WORK/usr holds its changes to /usr, and WORK/proc-sys is its /proc/sys.
# WORK/container is the root of the agent's container, which mounts the host at /root, JAVA at
# /opt/java and each SOURCE at /opt/agent/NAME.
#
# Prints READY, then reads run numbers from stdin until end of file. For each number N, it runs the
# NUL-terminated arguments in WORK/runs/N/command and prints the exit code.

set -Eeuo pipefail
export PATH=/usr/sbin:/usr/bin:/sbin:/bin
umask 022

work=$1 java=$2
shift 2
host=$work/host container=$work/container
trap 'echo "setup failed: $BASH_COMMAND" >&2' ERR

# The kernel is shared with this machine, so /proc/sys and the usual settings in /sys are private copies.
kernel() {
  local part
  mkdir -p "$1/proc" "$1/sys"
  mount -t proc proc "$1/proc"
  if [ ! -d "$work/proc-sys" ]; then
    cp -r --no-preserve=all "$1/proc/sys" "$work/proc-sys" 2>/dev/null || true
    cp -rn "$work/machine-net/." "$work/proc-sys/net" 2>/dev/null || true
    cat /proc/sys/kernel/random/uuid >"$work/proc-sys/kernel/random/boot_id"
  fi
  mount --bind "$work/proc-sys" "$1/proc/sys"
  [ ! -e "$1/proc/sysrq-trigger" ] || mount --bind /dev/null "$1/proc/sysrq-trigger"
  mount -t sysfs -o ro sysfs "$1/sys" 2>/dev/null || return 0
  for part in kernel/mm devices/system/cpu/cpufreq; do
    [ -d "$1/sys/$part" ] || continue
    mkdir -p "$work/sys/${part%/*}"
    [ -d "$work/sys/$part" ] || cp -r --no-preserve=all "$1/sys/$part" "$work/sys/$part" 2>/dev/null || true
    mount --bind "$work/sys/$part" "$1/sys/$part"
  done
}

# An update-grub or grub.cfg from a seed takes precedence over the stub's.
boot_loader() {
  local seeded
  : >"$work/cmdline"
  mount --bind "$work/cmdline" "$host/proc/cmdline"
  chroot "$host" grep -q '^# Stub for' /usr/local/sbin/update-grub || return 0
  for seeded in "$work"/usr/upper/{bin,sbin,local/bin}/update-grub; do
    if [ -e "$seeded" ]; then chroot "$host" rm /usr/local/sbin/update-grub; return; fi
  done
  chroot "$host" sh -c 'mkdir -p /boot/grub; [ -e /boot/grub/grub.cfg ] || /usr/local/sbin/update-grub; cat /boot/grub/grub.cfg; true' |
    sed -n "s/'//g; s/^linux [^ ]* //p" >"$work/cmdline"
}

mkdir -p "$work/sys" "$container/runs" "$container/root"
mount --bind "$host" "$host"
mount_usr "$work" ,userxattr
mount_devices "$host"
kernel "$host"
boot_loader
mount --bind "$container" "$container"
show /usr "$container/usr"
mount_devices "$container"
kernel "$container"
show "$java" "$container/opt/java"
while [ $# -gt 0 ]; do
  show "$1" "$container/opt/agent/$2"
  shift 2
done
mount --bind "$work/runs" "$container/runs"
mount --rbind "$host" "$container/root"
enter_root "$container"
hostname trial
ip link set lo up 2>/dev/null || true
trap - ERR
set +e
echo READY
while read -r run; do
  mapfile -d '' -t words <"/runs/$run/command"
  "${words[@]}" </dev/null >"/runs/$run/stdout" 2>"/runs/$run/stderr"
  echo $?
done
