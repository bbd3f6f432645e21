#!/usr/bin/env bash
# config: checks and downloads everything while the node is still in service.
set -euo pipefail
# shellcheck source=/dev/null
source "$STEP_ROOT/lib/host.sh"
# shellcheck source=/dev/null
source "$STEP_ROOT/lib/cluster.sh"
# shellcheck source=/dev/null
source "$STEP_ROOT/lib/checks.sh"

download() {
  local file=$DOWNLOADS/$1 url sum
  local curl=(curl --fail --silent --show-error --location --retry 3 --connect-timeout 20)
  [[ ! -x $file ]] || return 0
  url=$(setting url)/$TARGET/bin/linux/$(uname -m | sed 's/x86_64/amd64/; s/aarch64/arm64/')/$1
  mkdir -p "$DOWNLOADS"
  sum=$("${curl[@]}" "$url.sha256") || fail "cannot download $url.sha256"
  "${curl[@]}" --output "$file.part" "$url" || fail "cannot download $url"
  sha256sum --check --status <<< "${sum%% *}  $file.part" || fail "$url does not match its checksum"
  chmod 755 "$file.part"
  sync "$file.part"
  mv "$file.part" "$file"
}

# The cluster's own configuration names the registry and the add-ons.
pull_images() {
  kubeadm_config '{.data.ClusterConfiguration}' |
    sed "s/^kubernetesVersion: .*/kubernetesVersion: $TARGET/" > "$DOWNLOADS/cluster.yaml"
  run_kubeadm config images pull --config="$DOWNLOADS/cluster.yaml"
}

# Runs kubeadm's own preflight checks. It cannot plan an upgrade that has begun.
plan() {
  local ignored
  [[ -z $(applying_node) && $(cluster_version) != "$TARGET" ]] || return 0
  mapfile -t ignored < <(setting apply-flags | grep -oE -- '--ignore-preflight-errors[= ][^ ]+' | tr ' ' =)
  run_kubeadm upgrade plan "$TARGET" "${ignored[@]}"
}

check_config
if is_upgraded; then
  echo "this node is already at $TARGET"
  if is_control_plane; then
    command -v kubectl > /dev/null || download kubectl
    admit_workers_if_last
  fi
  exit
fi

rm -f "$PREPARED"
check_not_undone
check_flags
check_host
download kubectl
check_cluster
download kubeadm
download kubelet
if [[ $("$DOWNLOADS/kubeadm" version -o short) != "$TARGET" || $("$DOWNLOADS/kubelet" --version) != *" $TARGET" ]]; then
  rm -r "$DOWNLOADS"
  fail "the binaries from $(setting url) do not run on this host, or are not $TARGET"
fi
if is_control_plane; then
  pull_images
  plan
fi
touch "$PREPARED"
