# shellcheck shell=bash
# Functions for the scenarios that run in a guest.

STATE=/var/lib/skyhook/test

# agent MODE PACKAGE [DATA]: runs the image as a package pod does: privileged, in its own cgroup and
# mount namespace, in the host's PID namespace, and with the host's / at /root.
agent() {
  local command status=0
  mapfile -t command </image.command
  systemd-run --quiet --scope unshare --mount --ipc --propagation slave sh -ec '
    mount --bind /image /image
    mount --rbind / /image/root
    mount -t proc proc /image/proc
    mount --rbind /dev /image/dev
    cd /image
    pivot_root . run
    exec env -i "$@"' sh COPY_RESOLV=false "SKYHOOK_ROOT_DIR=$STATE" "SKYHOOK_RESOURCE_ID=test-${GENERATION:-1}_$2_1.0.0" \
    "${command[@]}" "$1" /root "/packages/$2" "${@:3}" >/agent.out 2>/agent.log || status=$?
  cat /agent.log
  return "$status"
}

interrupt() { agent interrupt "$1" "$(base64 -w0 <<<"$2")"; }

fails() { ! "$@"; }

check() {
  (set -e; "$1")
  case $? in 0) echo "PASS $1" ;; *) echo "FAIL $1" ;; esac
}
