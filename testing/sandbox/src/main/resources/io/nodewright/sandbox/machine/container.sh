# container.sh - sets up one container's root file system, then execs its program.
#
# usage: container.sh OWN LOWER USR XATTR PID [KIND SOURCE TARGET]...
#        -- SEARCH WORKDIR USER COUNT ENVIRONMENT... PROGRAM [ARGUMENT]...
#
# Runs on a node, in a new mount namespace into which the node's mounts propagate.
#   OWN     the container's directory; a setup error is written to OWN/start-error
#   LOWER   the image's layers, as an overlayfs lowerdir
#   USR     "usr" to mount the local machine's /usr as the base image
#   XATTR   an extra overlay mount option with a leading comma, or empty
#   PID     "own" if the container has its own PID namespace
#   KIND    dir, file or any if SOURCE must exist on the node; dir+ or file+ to create it if it is
#           missing. The suffix -ro makes the mount read-only. Mounts are applied in order.
#   SEARCH  the PATH in which to look for PROGRAM
#   USER    uid:gid, or empty for root
#   COUNT   the number of NAME=VALUE arguments that follow

set -Eeuo pipefail
export PATH=/usr/sbin:/usr/bin:/sbin:/bin
umask 022

own=$1 lower=$2 usr=$3 xattr=$4 pid=$5
shift 5
root=$own/rootfs

# fail TEXT: records the error and exits. Only the first is kept; later ones are consequences.
fail() {
  [ -s "$own/start-error" ] || echo "$*" >"$own/start-error"
  exit 128
}
trap 'fail "container setup failed at line $LINENO of container.sh; see the container log"' ERR

# inside PATH: sets REPLY to PATH below the container's root, resolving links within that root.
# This script avoids subshells and batches commands: forks dominate a container's start-up time.
inside() {
  local rest=$1 at=$root part link hops=0
  while [ -n "$rest" ]; do
    part=${rest%%/*}
    [ "$rest" = "$part" ] && rest='' || rest=${rest#*/}
    case $part in
      '' | .) continue ;;
      ..) [ "$at" = "$root" ] || at=${at%/*}; continue ;;
    esac
    if [ -L "$at/$part" ]; then
      hops=$((hops + 1))
      [ $hops -le 40 ] || fail "$1: too many links"
      link=$(readlink "$at/$part")
      [[ $link != /* ]] || at=$root
      rest=$link/$rest
    else
      at=$at/$part
    fi
  done
  REPLY=$at
}

# attach OPTION SOURCE TARGET: bind-mounts a path of the node into the container; OPTION is ro or rw.
attach() {
  inside "$3"
  local target=$REPLY
  if [ -d "$2" ]; then
    [ -d "$target" ] || mkdir -p "$target"
  else
    [ -d "${target%/*}" ] || mkdir -p "${target%/*}"
    [ -e "$target" ] || : >"$target"
  fi
  mount --rbind "$2" "$target"
  [ "$1" != ro ] || mount -o remount,bind,ro "$target"
}

mount_one() {
  local kind=$1 source=$2 target=$3 option=rw
  [[ $kind != *-ro ]] || option=ro
  kind=${kind%-ro}
  case $kind in
    dir+) [ -e "$source" ] || mkdir -p "$source" ;;
    file+) [ -e "$source" ] || : >"$source" ;;
  esac
  [ -e "$source" ] || fail "hostPath type check failed: $source does not exist"
  case $kind in
    dir) [ -d "$source" ] || fail "hostPath type check failed: $source is not a directory" ;;
    file*) [ -f "$source" ] || fail "hostPath type check failed: $source is not a file" ;;
  esac
  attach "$option" "$source" "$target"
  # A recursive mount of the node's root includes the container's own root; unmount that copy.
  if [ "$source" = / ]; then
    inside "$target$root"
    umount --lazy "$REPLY" 2>/dev/null || true
  fi
}

# Mounts the node's devices in a private /dev, which later also holds the termination log.
mount_devices() {
  local name
  mkdir -p "$root/dev"
  mount -t tmpfs -o mode=755 tmpfs "$root/dev"
  mkdir "$root"/dev/{pts,shm}
  for name in null zero full random urandom tty kmsg pts shm; do
    [ -d "/dev/$name" ] || : >"$root/dev/$name"
    echo "/dev/$name $root/dev/$name none rbind"
  done >"$own/fstab"
  mount --all --fstab "$own/fstab"
  cp -P /dev/{fd,stdin,stdout,stderr,ptmx} "$root/dev"
}

mount_root() {
  mkdir -p "$root" "$own/upper" "$own/work"
  mount -t overlay overlay "$root" -o "lowerdir=$lower,upperdir=$own/upper,workdir=$own/work$xattr"
  [ "$usr" != usr ] || attach ro /run/sandbox/usr /usr
  mount_devices
  attach rw /sys /sys
  if [ "$pid" = own ]; then
    mkdir -p "$root/proc"
    mount -t proc proc "$root/proc"
    mount --rbind /proc/sys "$root/proc/sys"
    [ ! -e /proc/sysrq-trigger ] || mount --bind /dev/null "$root/proc/sysrq-trigger"
  else
    attach rw /proc /proc
  fi
}

# check_program PATH NAME: fails unless NAME is an executable in the container.
check_program() {
  local folder
  if [[ $2 == */* ]]; then
    inside "$2"
    [ -x "$REPLY" ] || fail "exec: \"$2\": stat $2: no such file or directory"
    return
  fi
  while read -r -d : folder; do
    inside "$folder/$2"
    [ ! -x "$REPLY" ] || return 0
  done <<<"$1:"
  fail "exec: \"$2\": executable file not found in \$PATH"
}

readlink /proc/self/ns/mnt >"$own/mount-namespace"
mount_root
while [ "$1" != -- ]; do
  mount_one "$1" "$2" "$3"
  shift 3
done
search=$2 workdir=$3 user=$4 count=$5
shift 5
environment=("${@:1:count}")
shift "$count"
check_program "$search" "$1"
inside "$workdir"
[ -d "$REPLY" ] || mkdir -p "$REPLY"
identity=()
# Root needs no change of identity, and an ordinary user's namespace permits none.
if [ "${user:-0:0}" != 0:0 ]; then
  [ "$(</proc/self/setgroups)" = allow ] || fail "cannot run as $user: start the sandbox as root, or run the pod as 0:0"
  identity=(--setgid "${user#*:}" --setuid "${user%:*}")
fi
trap - ERR
exec /usr/bin/env -i "${environment[@]}" \
  /usr/bin/unshare --root "$root" --wd "$workdir" "${identity[@]}" -- "$@"
