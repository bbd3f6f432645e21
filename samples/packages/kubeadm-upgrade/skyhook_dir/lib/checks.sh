# shellcheck shell=bash
# Reasons not to upgrade a node. Each check fails the step, and changes nothing.

check_config() {
  local role=worker
  [[ $TARGET =~ ^v1\.[0-9]+\.[0-9]+$ ]] || fail "version: \"$TARGET\" is not a release such as v1.34.3"
  [[ -f /etc/kubernetes/kubelet.conf ]] || fail '/etc/kubernetes/kubelet.conf is missing; kubeadm did not set up this node'
  if is_control_plane; then role=control-plane; fi
  [[ $(setting role) == "$role" ]] ||
    fail "role is \"$(setting role)\", but this is a $role node; check its labels and the nodeSelectors"
}

# check_skew COMPONENT MINORS VERSIONS: each version is at most MINORS behind the target, and not ahead.
check_skew() {
  local version target_minor target_patch
  IFS=. read -r _ target_minor target_patch <<< "$TARGET"
  for version in ${3:-unknown}; do
    [[ $version =~ ^v1\.([0-9]+)\.([0-9]+) ]] || fail "cannot compare the version of $1: $version"
    local behind=$((target_minor - BASH_REMATCH[1]))
    ((behind > 0 || (behind == 0 && BASH_REMATCH[2] <= target_patch))) ||
      fail "$1 is at $version, and cannot be downgraded to $TARGET"
    ((behind <= $2)) || fail "$1 is at $version, $behind minor versions behind $TARGET; the limit is $2"
  done
}

# kubeadm upgrades etcd first, so the other versions need not show that it has begun.
check_not_undone() {
  [[ ! -s $UNFINISHED ]] || printf '%s\n' "$(< "$UNFINISHED")" "$TARGET" | sort --version-sort --check=quiet ||
    fail "the upgrade to $(< "$UNFINISHED") has begun on this node and cannot be undone; set that version again"
}

# kubeadm reads these paths only after the drain.
check_flags() {
  local key keys=(node-flags) flag path
  if is_control_plane; then keys+=(apply-flags); fi
  for key in "${keys[@]}"; do
    while IFS='= ' read -r flag path; do
      [[ -e $path ]] || fail "$key: $flag names $path, which does not exist on this host"
    done < <(setting "$key" | grep -oE -- '--(config|kubeconfig|patches)[= ][^ ]+')
  done
}

check_host() {
  local program running
  for program in curl kubeadm kubelet; do
    command -v "$program" > /dev/null || fail "$program is not on the host's PATH ($PATH)"
  done
  check_skew 'the kubelet' 3 "$(running_kubelet_version)"
  running=$(readlink "/proc/$(kubelet_pid)/exe" | sed 's/ (deleted)$//')
  [[ $running == "$(realpath "$(command -v kubelet)")" ]] ||
    fail "the kubelet runs $running, but the PATH has $(command -v kubelet); remove the unused one"
  [[ -w $(dirname "$running") ]] || fail "$running is on a read-only file system"
  if is_control_plane; then check_skew 'the control plane' 1 "$(static_pod_versions)"; fi
  if dpkg-query --status kubelet 2> /dev/null | grep -x 'Status: install ok installed'; then
    fail 'an apt upgrade could restore the old kubelet; run apt-mark hold kubeadm kubelet kubectl'
  fi
}

# A Node stays Ready without its etcd or API server. This node's own pods do not count, so that a retry can fix them.
check_other_members() {
  local pods others=(pods --selector=tier=control-plane --field-selector="spec.nodeName!=$(node_name)")
  pods=$(kube get "${others[@]}" -o name)
  # kubectl wait fails if nothing matches, as with a single control-plane node.
  [[ -z $pods ]] || kube wait "${others[@]}" --for=condition=Ready --timeout=25s ||
    fail 'a control-plane pod of another node is not Ready; see kubectl -n kube-system get pods -l tier=control-plane'
  # A kubelet deletes the mirror pod of a manifest that was removed or broken.
  local component member
  for component in etcd kube-apiserver; do
    pods=$(kube get pods --selector="tier=control-plane,component=$component" -o name)
    [[ -n $pods ]] || continue # an external etcd
    for member in $(kube get nodes --selector=node-role.kubernetes.io/control-plane -o name); do
      member=${member#node/}
      [[ $member == "$(node_name)" ]] || grep -qxF "pod/$component-$member" <<<"$pods" ||
        fail "$member has no $component pod; check /etc/kubernetes/manifests there"
    done
  done
}

check_cluster() {
  local holder finished
  await_api_server
  holder=$(applying_node)
  [[ -z $holder || $holder == "$(node_name)" ]] ||
    fail "kubeadm upgrade apply is unfinished on $holder; retry it there first"
  if is_control_plane; then
    check_skew 'the control plane' 1 "$(control_plane_versions)"
    check_skew "another node's kubelet" 3 "$(kubelet_versions '')"
    kube wait nodes --selector=node-role.kubernetes.io/control-plane --for=condition=Ready --timeout=25s ||
      fail 'not every control-plane node is Ready'
    check_other_members
  else
    finished=$(finished_version)
    [[ $finished == "$TARGET" ]] ||
      fail "the control plane has not finished an upgrade to $TARGET${finished:+ (its last was to $finished)};" \
        'give both NodeWrights the same version, and let the control plane complete first'
  fi
}

# check_out_of_service NODE: the operator does not drain again for a retry of post-interrupt.
check_out_of_service() {
  local cordon
  cordon=$(kube get node "$1" -o 'jsonpath={.spec.unschedulable} {.metadata.annotations}')
  [[ $cordon == true*'"nodewright.nvidia.com/cordon_'* ]] ||
    fail 'this node was returned to service; to drain it again, run' \
      "kubectl nodewright package rerun kubeadm-upgrade --stage config --node $1 --nodewright NAME"
}
