# shellcheck shell=bash
# Prepares a step. Source it first, with the step's arguments.
#
#   OWNER   NODEWRIGHT_PACKAGE, which tells two uses of a package on one host apart
#   STATE   the parent of each package's state directory; it may not exist yet
#   WORK    a temporary directory

say() { printf '%s\n' "$*"; }
warn() { printf 'warning: %s\n' "$*" >&2; }
die() { printf '%s\n' "$*" >&2; exit 1; }
have() { command -v -- "$1" >/dev/null; }

((BASH_VERSINFO[0] * 100 + BASH_VERSINFO[1] >= 404)) ||
  die "this host is not supported: it has bash $BASH_VERSION, and the package needs 4.4 or later"
set -euo pipefail
shopt -s inherit_errexit nullglob
export LC_ALL=C PATH=/usr/local/sbin:/usr/local/bin:/usr/sbin:/usr/bin:/sbin:/bin

# A step is only chrooted. It would otherwise see its pod's mounts and IPC sysctls.
host_namespaces=(nsenter --target 1 --mount --uts --ipc --net --root --wd)
if [[ ! -v NODEWRIGHT_IN_HOST_NAMESPACES && /proc/1/root -ef / ]] && "${host_namespaces[@]}" true 2>/dev/null; then
  NODEWRIGHT_IN_HOST_NAMESPACES=true exec "${host_namespaces[@]}" "$0" "$@"
fi

OWNER=${SKYHOOK_RESOURCE_ID#*_}
# shellcheck disable=SC2034 # for the packages
OWNER=${SKYHOOK_ROOT_DIR##*/}_${OWNER%_*} STATE=/var/lib/nodewright
WORK=$(mktemp -d /run/nodewright.XXXXXX)
trap 'rm -rf "$WORK"' EXIT

distribution() (
  # shellcheck disable=SC1091 # a file of the host
  [[ ! -r /etc/os-release ]] || . /etc/os-release
  say "${PRETTY_NAME:-an unknown distribution}"
)

# require_writable PATH [CONTEXT]: PATH need not exist yet.
require_writable() {
  local path=$1
  while [[ $path && ! -e $path ]]; do path=${path%/*}; done
  [[ -w ${path:-/} ]] ||
    die "${2:+$2: }cannot write $1: ${path:-/} is read-only; make it writable, or change this host through its image"
}

# write_state FILE: replaces FILE with stdin. After a crash, it has either the old or the new content.
write_state() {
  mkdir -p "${1%/*}"
  cat >"${1%/*}/.new"
  sync "${1%/*}/.new"
  mv -f "${1%/*}/.new" "$1"
  sync "${1%/*}"
}
