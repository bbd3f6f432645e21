# shellcheck shell=bash
# probe.sh - builds a small isolated host in a temporary directory, enters it, and deletes it.
#
# usage: probe.sh PARENT XATTR [UNSHARE-OPTION...]
#
# Exits with 80 if PARENT is at fault, 81 if this machine's programs are, and otherwise with the status
# of the call that was refused.

set -euo pipefail
export PATH=/usr/sbin:/usr/bin:/sbin:/bin LC_ALL=C

fail() {
  echo "$2"
  exit "$1"
}

build_host() {
  local directory=$1 xattr=$2 name
  cd "$directory"
  mkdir -p host/proc lower upper work merged
  mount --bind host host
  mount -t proc proc host/proc
  mount_devices host
  nsenter --net=host/proc/self/ns/net true
  mount -t overlay overlay merged -o "lowerdir=lower,upperdir=upper,workdir=work$xattr" 2>/dev/null ||
    fail 80 "cannot mount an overlay in ${directory%/*}"
  install -m 755 /dev/null program
  [ -x program ] || fail 80 "${directory%/*} is mounted noexec"
  mount_usr "$directory" "$xattr"
  touch host/usr/local/sbin/probe
  for name in bin sbin lib lib64; do ln -s "usr/$name" "host/$name"; done
  enter_root host
  hostname probe
}

for program in findmnt hostname mount nsenter pivot_root unshare; do
  [ -x "/usr/bin/$program" ] || [ -x "/usr/sbin/$program" ] || fail 81 "$program is not in /usr/bin or /usr/sbin"
done
scratch=$(mktemp -d "$1/nodewright-probe.XXXXXX") || exit 80
# overlayfs leaves a directory with mode 000.
trap 'chmod -R u+rwx "$scratch"; rm -rf "$scratch"' EXIT
unshare "${@:3}" --mount --pid --ipc --uts --net --fork -- \
  bash -euo pipefail -c "$(declare -f); build_host \"\$@\"" probe "$scratch" "$2"
