# shellcheck shell=bash
# Reads the cluster with the host's credentials, and records the upgrade's progress in it.

# Annotations of kubeadm's ConfigMap, which every kubelet may read. kubeadm stores the new version
# there before `upgrade apply` has finished, so that version is no evidence of success.
APPLYING=nodewright-applying-node
FINISHED=nodewright-control-plane-version

kube() {
  local user=kubelet
  if is_control_plane; then user="admin"; fi
  kube_as "$user" "$@"
}

kube_as() {
  PATH=$DOWNLOADS:$PATH kubectl --kubeconfig="/etc/kubernetes/$1.conf" --cache-dir="$STATE/cache" \
    --request-timeout=30s --namespace=kube-system "${@:2}"
}

await_api_server() {
  within 300 kube get --raw=/readyz > /dev/null ||
    fail "the API server is not ready after 5 minutes: $(kube get --raw=/readyz 2>&1 | tail -n 1)"
}

# The Node's name need not be the host name.
node_name() { kube_as kubelet auth whoami -o 'jsonpath={.status.userInfo.username}' | cut -d: -f3; }

kubeadm_config() { kube get configmap kubeadm-config -o "jsonpath=$1"; }

cluster_version() { kubeadm_config '{.data.ClusterConfiguration}' | sed -n 's/^kubernetesVersion: //p'; }

applying_node() { kubeadm_config "{.metadata.annotations.$APPLYING}"; }

finished_version() { kubeadm_config "{.metadata.annotations.$FINISHED}"; }

control_plane_versions() {
  kube get pods --selector='component in (kube-apiserver,kube-controller-manager,kube-scheduler)' \
    -o 'jsonpath={range .items[*]}{.spec.containers[0].image}{"\n"}{end}' | image_tags
}

# kubelet_versions SELECTOR
kubelet_versions() {
  kube get nodes --selector="$1" \
    -o 'jsonpath={range .items[*]}{.status.nodeInfo.kubeletVersion}{"\n"}{end}' | sort -u
}

# claim_apply NODE: prints `apply` if that node must run `upgrade apply`, and otherwise `node`.
# The write is conditional on what was read, so two nodes cannot both win.
claim_apply() {
  local revision holder version
  revision=$(kubeadm_config '{.metadata.resourceVersion}')
  holder=$(applying_node)
  version=$(cluster_version)
  if [[ -z $holder && $version == "$TARGET" ]]; then
    echo node
    return
  fi
  [[ ${holder:-$1} == "$1" ]] || fail "kubeadm upgrade apply is unfinished on $holder"
  kube annotate configmap kubeadm-config --overwrite --resource-version="$revision" "$APPLYING=$1" >&2
  echo apply
}

release_apply() { within 300 kube annotate configmap kubeadm-config "$APPLYING-"; }

# Workers may not read other nodes, so the last control-plane node tells them that they can start.
admit_workers_if_last() {
  local holder versions
  holder=$(applying_node)
  versions=$(
    cluster_version
    control_plane_versions
    kubelet_versions node-role.kubernetes.io/control-plane
  )
  if [[ -z $holder && $(sort -u <<< "$versions") == "$TARGET" ]]; then
    kube annotate configmap kubeadm-config --overwrite "$FINISHED=$TARGET"
  fi
}
