# shellcheck shell=bash
# The package's config, and what can be learned from the host without the API server.
shopt -s inherit_errexit

fail() {
  echo "$*" >&2
  exit 1
}

# setting KEY: prints a config value on one line, or nothing if the key is absent.
setting() { [[ ! -f "$SKYHOOK_DIR/configmaps/$1" ]] || xargs < "$SKYHOOK_DIR/configmaps/$1"; }

TARGET=$(setting version)
STATE=/var/lib/nodewright-samples/kubeadm-upgrade
DOWNLOADS=$STATE/$TARGET
# Exists once this version has passed the checks that precede a drain.
PREPARED=$DOWNLOADS/prepared
# Has the version from the first change until the last, because a half-upgraded host can look finished.
UNFINISHED=$STATE/unfinished
MANIFESTS=/etc/kubernetes/manifests

is_control_plane() { [[ -f $MANIFESTS/kube-apiserver.yaml ]]; }

is_prepared() { [[ -f $PREPARED ]]; }

kubelet_pid() { systemctl show --property=MainPID --value kubelet; }

# Asks the process, because the file may have been replaced since it started.
running_kubelet_version() { "/proc/$(kubelet_pid)/exe" --version 2> /dev/null | cut -d' ' -f2; }

# Reduces lines that end in an image reference to their distinct tags.
image_tags() { sed 's/@sha256:.*//; s/.*://' | sort -u; }

static_pod_versions() {
  grep -hm1 -E '^ +image: ' "$MANIFESTS"/kube-{apiserver,controller-manager,scheduler}.yaml | image_tags
}

is_upgraded() {
  [[ ! -e $UNFINISHED && $(running_kubelet_version) == "$TARGET" ]] || return 1
  ! is_control_plane || [[ $(static_pod_versions) == "$TARGET" ]]
}

# within SECONDS COMMAND...: repeats the command until it succeeds.
within() {
  local deadline=$((SECONDS + $1))
  until "${@:2}"; do
    ((SECONDS < deadline)) || return 1
    sleep 3
  done
}

# Runs the new kubeadm. A failure ends with its cause, because conditions quote only the last line.
run_kubeadm() {
  local log=$STATE/kubeadm.log
  "$DOWNLOADS/kubeadm" "$@" 2>&1 | tee "$log" ||
    fail "kubeadm $1 $2 failed: $(grep -m3 -E '^error|\[ERROR|FATAL' "$log" | tr -s '\n\t' ' ')"
}
