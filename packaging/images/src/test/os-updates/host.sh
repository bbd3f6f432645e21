# shellcheck shell=bash source=/dev/null
# Sets the host up, and runs one test. apt-repository.sh and dnf-repository.sh both define:
#
#   publish main|security NAME VERSION [FIELD...]   $SCRIPT runs after the package's installation
#   withdraw NAME VERSION
#   index                                           writes the repositories' metadata
#   preinstall NAME...                              installs version 1, and publishes it if necessary
#   version NAME                                    prints the installed version, or nothing
#   hold NAME                                       as an administrator would
#   release N, publish_kernel SUITE N [SCRIPT]      a kernel and its initramfs take 1 MiB each
#   preinstall_kernel                               installs the first
#   requires NAME VERSION, replaces NAME            print a FIELD
set -Eeuo pipefail
shopt -s nullglob
trap 'echo "FAILED at ${BASH_SOURCE[0]}:$LINENO: $BASH_COMMAND" >&2' ERR

export SKYHOOK_DIR=/package STEP_ROOT=/package/skyhook_dir SKYHOOK_ROOT_DIR=/var/lib/skyhook/patch \
  SKYHOOK_RESOURCE_ID=patch-uid-1_updates_1.1.0

fail() { echo "FAILED: $*" >&2; exit 1; }

set_key() { printf '%s\n' "${@:2}" >"/package/configmaps/$1"; }

step() {
  local status=0
  if [[ -e /tmp/published ]]; then index && rm /tmp/published; fi
  echo "--- $1"
  "$STEP_ROOT/$1.sh" >/tmp/out 2>/tmp/err || status=$?
  cat /tmp/out /tmp/err
  return $status
}

configure() { step config && cp /tmp/out /tmp/config && step config_check && cp /tmp/config /tmp/out; }

roll_back() { NODEWRIGHT_ROLLBACK=true configure; }

# answers STEP LAST_LINE
answers() {
  step "$1"
  [[ $(tail -n 1 /tmp/out) == "$2" ]] || fail "$1 did not answer $2"
}

# fails STEP PATTERN: the last line of stderr is what users see.
fails() {
  if step "$1"; then fail "$1 succeeded"; fi
  [[ $(tail -n 1 /tmp/err) =~ $2 ]] || fail "the last line does not match: $2"
}

# rejected PATTERN: causes no drain, fails config, and is never clean.
rejected() {
  answers needs_interrupt live
  fails config "$1"
  fails recheck "$1"
}

printed() { grep -qE "$1" /tmp/out || fail "the output does not match: $1"; }

# has NAME=VERSION...
has() {
  local each
  for each; do
    [[ $(version "${each%=*}") == "${each#*=}" ]] || fail "expected $each, not $(version "${each%=*}")"
  done
}

# Reading rpm's database touches SQLite's shared memory files.
snapshot() { find "$@" ! -name 'rpmdb.sqlite-*' \( -type d -print -o -printf '%p %s %T@\n' \) | sort; }

eventually() {
  local deadline=$((SECONDS + 120))
  until "$@"; do
    ((SECONDS < deadline)) || fail "timed out: $*"
    sleep 0.1
  done
}

# shellcheck disable=SC2016 # for the stub
boot() { install -D <(printf '#!/bin/sh\n[ "$1" = -r ] && echo %s || exec /usr/bin/uname "$@"\n' "$1") /usr/local/bin/uname; }
reboot_into() { boot "$(release "$1")" && rm -f /run/nodewright-os-updates.* && step post_interrupt; }
has_kernels() { [[ $(cd /boot && echo vmlinuz-*) == "$(for n; do echo "vmlinuz-$(release "$n")"; done | xargs)" ]] || fail "the kernels are $(ls /boot)"; }
module() { install -D /dev/null "/lib/modules/$(release "$1")/$2"; }

# A $SCRIPT that keeps its transaction open.
# shellcheck disable=SC2034 # for the tests
BLOCK='touch /tmp/started; until [ -e /tmp/continue ]; do sleep 0.1; done; echo continuing; touch /tmp/finished'
# shellcheck disable=SC2016,SC2034 # for the repositories' scripts
WRITE_KERNEL='head -c 1M /dev/zero | tee /boot/vmlinuz-$release >/boot/initrd.img-$release'

cp /usr/share/base-passwd/passwd.master /etc/passwd
cp /usr/share/base-passwd/group.master /etc/group
ln -s mawk /usr/bin/awk
rm -rf /var/run
ln -s /run /var/run
mkdir -p /package/configmaps /repo/{main,security}
touch /tmp/published
. "/tests/$1-repository.sh"
. "/tests/$2"
"$3"
