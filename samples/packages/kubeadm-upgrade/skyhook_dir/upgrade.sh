#!/usr/bin/env bash
# post-interrupt: upgrades the drained node.
set -euo pipefail
# shellcheck source=/dev/null
source "$STEP_ROOT/lib/host.sh"
# shellcheck source=/dev/null
source "$STEP_ROOT/lib/cluster.sh"
# shellcheck source=/dev/null
source "$STEP_ROOT/lib/checks.sh"

PREVIOUS=$STATE/previous
# Removed by a restore, so that the next attempt saves what the user has repaired since.
SAVED=$PREVIOUS/saved

# replace PROGRAM DIRECTORY: a rename, so that a crash cannot leave half a binary.
replace() {
  local path
  path=$(command -v "$1")
  # The service may run the link's target. Another program's target can be a launcher, such as snap.
  [[ $1 != kubelet ]] || path=$(realpath "$path")
  install -m 755 "$2/$1" "$path.new"
  sync "$path.new"
  mv -Z "$path.new" "$path"
}

save_kubelet() {
  mkdir -p "$PREVIOUS"
  cp -p "$(command -v kubelet)" /var/lib/kubelet/{config.yaml,kubeadm-flags.env} "$PREVIOUS"
  sync "$PREVIOUS"/*
  touch "$SAVED"
}

upgrade_with_kubeadm() {
  local command=node flags
  if is_control_plane; then command=$(claim_apply "$node"); fi
  read -ra flags <<< "$(setting "$command-flags")"
  echo "running kubeadm upgrade $command"
  if [[ $command == apply ]]; then
    run_kubeadm upgrade apply "$TARGET" --yes "${flags[@]}"
    release_apply
  else
    run_kubeadm upgrade node "${flags[@]}"
  fi
}

kubelet_is_ready() {
  local fields='{.status.nodeInfo.kubeletVersion} {.status.conditions[?(@.type=="Ready")].status}'
  [[ $(running_kubelet_version) == "$TARGET" && $(kube get node "$node" -o "jsonpath=$fields") == "$TARGET True" ]]
}

# A kubelet can report its version and then exit, which leaves the Node Ready for a while.
kubelet_is_stable() {
  local pid
  pid=$(kubelet_pid)
  kubelet_is_ready && sleep 10 && [[ $(kubelet_pid) == "$pid" ]] && kubelet_is_ready
}

# This container outlives the kubelet, but without one nobody could report a failure or run a retry.
upgrade_kubelet() {
  replace kubelet "$DOWNLOADS"
  if systemctl restart kubelet && within 120 kubelet_is_stable; then return; fi
  replace kubelet "$PREVIOUS"
  cp -p --backup=numbered "$PREVIOUS"/{config.yaml,kubeadm-flags.env} /var/lib/kubelet
  rm "$SAVED"
  systemctl restart kubelet
  fail "kubelet $TARGET was not Ready after 2 minutes, so the previous one was restored; see journalctl -u kubelet"
}

if is_upgraded; then exit; fi
is_prepared || fail "this node is not prepared for $TARGET; rerun the package"
# Again, because the drain may have waited for days.
check_cluster
node=$(node_name)
check_out_of_service "$node"

[[ -e $UNFINISHED && -e $SAVED ]] || save_kubelet
echo "$TARGET" > "$UNFINISHED"
sync "$UNFINISHED" "$PREVIOUS" "$STATE"
upgrade_with_kubeadm
await_api_server
upgrade_kubelet
replace kubeadm "$DOWNLOADS"
if command -v kubectl > /dev/null; then replace kubectl "$DOWNLOADS"; fi
if is_control_plane; then
  # The next control-plane node must not start while this one's etcd member or API server is down.
  within 300 kube wait pods --selector=tier=control-plane --field-selector="spec.nodeName=$node" \
    --for=condition=Ready --timeout=20s || fail 'the control-plane pods are not Ready after 5 minutes'
  admit_workers_if_last
fi
rm "$UNFINISHED"
rm -r "$STATE"
