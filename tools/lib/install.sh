# shellcheck shell=bash
# shellcheck disable=SC2034 # some variables are for install-images.sh
# Installs or upgrades the chart. This also runs on macOS, whose bash 3.2 takes an empty array for an unset one.

install_usage() {
  cat <<'TEXT'
Usage: ./nodewright install REGISTRY [option...]
       ./nodewright install --kind CLUSTER [option...]

Builds the images for the cluster's architectures, pushes them to REGISTRY/operator and REGISTRY/agent,
prepares the namespace, and installs the chart. Run it again to upgrade; your values are kept.

  --kind CLUSTER       load the images into a kind cluster instead of pushing them
  --context NAME       the kubeconfig context (default: the current one, or kind-CLUSTER)
  -n, --namespace NAME default: that of the installed release, or nodewright
  -f, --values FILE    chart values; so are --set, --set-string and --set-json, as in Helm
  --engine NAME        build with docker or podman (default on systems without apt)
  --plain-http         use HTTP instead of HTTPS for the registry
  --force-conflicts    with Helm 4, take back fields that were edited by hand
  --timeout DURATION   how long Helm waits for the operator (default: 5m)
  -y, --yes            do not ask for confirmation
TEXT
}

install_command() {
  local registry='' kind='' context='' namespace='' engine='' http='' yes='' timeout=5m values=()
  local kubectl helm release=nodewright installed='' architectures nodes packages operator_tag agent_tag
  install_options "$@"
  INSTALL_WORK=$(mktemp -d)
  trap 'rm -rf "$INSTALL_WORK"' EXIT
  check_cluster
  find_release
  check_builder
  check_destination
  write_values
  operator_tag=unbuilt agent_tag=unbuilt
  run_helm --dry-run=client >"$INSTALL_WORK/rendered" || die 'Helm refuses this installation; nothing was built or changed'
  check_pull_secrets
  confirm_install
  deliver_images
  cluster get namespace "$namespace" >/dev/null 2>&1 || cluster create namespace "$namespace" >&2
  cluster label namespace "$namespace" --overwrite pod-security.kubernetes.io/enforce=privileged >/dev/null
  note "waiting up to $timeout for the operator"
  run_helm --wait --timeout "$timeout" >/dev/null || explain_helm_failure
  cat <<TEXT
NodeWright $(product_version) is ready in namespace $namespace of context $context.

To use kubectl nodewright in this shell:
  export PATH=$(printf %q "$ROOT/tools/bin"):"\$PATH"
For an archive to install elsewhere, run ./nodewright dist. The README has a first manifest.
TEXT
}

install_options() {
  while (($#)); do
    case $1 in
      --yes=* | --plain-http=* | --force-conflicts=*) die "${1%%=*} takes no value" ;;
      --*=*) set -- "${1%%=*}" "${1#*=}" "${@:2}"; continue ;;
      -h | --help) install_usage; exit ;;
      -y | --yes) yes=yes ;;
      --plain-http) http=yes ;;
      --force-conflicts) values+=("$1") ;;
      --kind | --context | -n | --namespace | --engine | --timeout | -f | --values | --set | --set-string | --set-json)
        [[ ${2:--} != -* ]] || die "$1 needs a value; see ./nodewright install --help"
        case $1 in
          -n) namespace=$2 ;;
          -f | --values) [ -f "$2" ] || die "$1 $2: there is no such regular file"; values+=("$1" "$2") ;;
          --set*) values+=("$1" "$2") ;;
          *) printf -v "${1#--}" %s "$2" ;;
        esac
        shift ;;
      -*) die "unknown option $1; see ./nodewright install --help" ;;
      *) [ -z "$registry" ] || die "expected one registry, but got $registry and $1"; registry=${1%/} ;;
    esac
    shift
  done
  [[ $registry && ! $kind || $kind && ! $registry ]] || die 'give either a registry or --kind; see ./nodewright install --help'
  [[ $timeout =~ ^([0-9]+[hms])+$ ]] || die "--timeout $timeout: expected a duration such as 10m"
  [[ $namespace =~ ^([a-z0-9]([-a-z0-9]{0,61}[a-z0-9])?)?$ ]] || die "--namespace $namespace: use up to 63 lower-case letters, digits and hyphens"
  [[ $registry != http://* ]] || die "$registry: omit http://, and add --plain-http"
  if [[ $kind ]]; then registry=kind.invalid/nodewright context=${context:-kind-$kind}; fi
  [[ $registry =~ ^[][A-Za-z0-9.:-]+(/[a-z0-9._-]+)*$ && ${registry%%/*} =~ [.:]|^localhost$ ]] ||
    die "$registry: expected a host and a lower-case path, without a scheme or tag, as in registry.example.com/team or docker.io/USER"
}

# The context is always named, because the current one may change during the build.
cluster() { "$kubectl" --context "$context" --request-timeout 60s "$@"; }
release_helm() { "$helm" --kube-context "$context" --namespace "$namespace" "$@"; }

# is_older VERSION VERSION
is_older() { [[ $1 != "$2" && $(printf '%s\n' "$1" "$2" | sort -t. -k1,1n -k2,2n -k3,3n | head -n 1) == "$1" ]]; }

check_cluster() {
  local answer architecture
  kubectl=$(command -v kubectl) || die 'kubectl is not on the PATH; install it, and log in to your cluster'
  if ! helm=$(command -v helm) || is_older "$("$helm" version --template '{{.Version}}' | tr -d v)" 3.13.0; then
    helm=$("$ROOT/tools/conda-install" kubernetes-helm)/bin/helm || die 'install Helm 3.13 or later, then try again'
  fi
  [[ $context ]] || context=$("$kubectl" config current-context) || die 'set KUBECONFIG, or pass --context'
  answer=$(cluster get --raw /version 2>&1) || die "cannot use context $context: $answer"
  cluster auth can-i '*' '*' --all-namespaces --quiet || die "the chart needs cluster-admin access, which context $context lacks"
  answer=$(cluster get nodes --output 'jsonpath={range .items[*].status.nodeInfo}{.operatingSystem}/{.architecture}{"\n"}{end}')
  nodes=$(grep -c ^linux/ <<<"$answer") || die "context $context has no Linux node for the operator to run on; add one first"
  architectures=$(sed -n 's:^linux/::p' <<<"$answer" | sort -u | xargs)
  for architecture in $architectures; do
    [[ $architecture == amd64 || $architecture == arm64 ]] ||
      die "a node's architecture is $architecture, but only amd64 and arm64 are supported; to use the other nodes, follow the separate steps in docs/getting-started/install.md"
  done
}

crd_field() { cluster get crd "$1.nvidia.com" --ignore-not-found --output "jsonpath={.metadata.$2}"; }

# A second operator would change the same hosts, so the release that owns the CRDs is the one to upgrade.
find_release() {
  local ours others owner flux listed
  ours=$(crd_field maintenancepolicies.nodewright name)
  if [ -z "$ours" ]; then
    others=$(crd_field nodewrights.nodewright name && crd_field skyhooks.skyhook name)
    [ -z "$others" ] ||
      die "context $context has the CRDs of Skyhook or another NodeWright; follow docs/guides/migrate-from-skyhook.md, or docs/operations/upgrade.md for release 0.21.0"
    namespace=${namespace:-nodewright}
    return
  fi
  release=$(crd_field maintenancepolicies.nodewright 'annotations.meta\.helm\.sh/release-name')
  owner=$(crd_field maintenancepolicies.nodewright 'annotations.meta\.helm\.sh/release-namespace')
  flux=$(crd_field maintenancepolicies.nodewright 'labels.helm\.toolkit\.fluxcd\.io/name')
  [[ $release && ! $flux ]] ||
    die "another tool, such as Argo CD or Flux, manages NodeWright in context $context; push the images with ./nodewright images push, and upgrade it there"
  [[ ${namespace:=$owner} == "$owner" ]] || die "the CRDs belong to release $release in namespace $owner; omit --namespace to use that one"
  listed=$(release_helm list --pending --uninstalling --short --filter "^$release\$")
  [ -z "$listed" ] ||
    die "another Helm operation on release $release is running, or was interrupted. If none is running, see \"An interrupted installation\" in docs/getting-started/install.md"
  listed=$(release_helm list --deployed --failed --filter "^$release\$" --output yaml)
  installed=$(sed -n 's/^[- ]*app_version: //p' <<<"$listed")
  # Kept CRDs count too: narrowing them would drop fields.
  listed=$(crd_field maintenancepolicies.nodewright 'labels.app\.kubernetes\.io/version')
  ! is_older "$(product_version)" "${listed:-0}" ||
    die "context $context has version $listed, and this checkout is $(product_version); to go back, follow docs/operations/upgrade.md"
}

# at_least KEY NUMBER: an estimate never shrinks, because an autoscaled cluster may be small right now.
at_least() {
  local before
  before=$(sed -n "s/^$1: \"\{0,1\}\([0-9]*\).*/\1/p" "$INSTALL_WORK/installed.yaml")
  echo $((${before:-0} > $2 ? ${before:-0} : $2))
}

write_values() {
  local declared=''
  : >"$INSTALL_WORK/installed.yaml"
  if [[ $installed ]]; then
    release_helm get values "$release" --output yaml >"$INSTALL_WORK/installed.yaml"
    declared=$(cluster get nodewrights.nodewright.nvidia.com --output 'go-template={{range .items}}{{range .spec.packages}}x{{end}}{{end}}')
  fi
  nodes=$(at_least estimatedNodeCount "$nodes")
  packages=$(at_least estimatedPackageCount $((${#declared} > 4 ? ${#declared} : 4)))
  printf 'estimatedNodeCount: %s\nestimatedPackageCount: %s\n' "$nodes" "$packages" >"$INSTALL_WORK/sizing.yaml"
}

run_helm() {
  local manager=controllerManager.manager
  release_helm upgrade --install "$release" "$ROOT/chart" --values "$INSTALL_WORK/installed.yaml" --values "$INSTALL_WORK/sizing.yaml" \
    ${values[@]+"${values[@]}"} \
    --set-string "$manager.image.repository=$registry/operator,$manager.image.tag=$operator_tag,$manager.image.digest=" \
    --set-string "$manager.agent.repository=$registry/agent,$manager.agent.tag=$agent_tag,$manager.agent.digest=" \
    ${kind:+--set-string "$manager.image.pullPolicy=IfNotPresent,$manager.env.packagePullPolicy=IfNotPresent"} "$@"
}

# The kubelet ignores a pull Secret that is missing or has another type.
check_pull_secrets() {
  local names name type create='' command
  printf -v command 'kubectl --context %q' "$context"
  names=$(awk -F'"' '/^ *imagePullSecrets:$/ { listed = 1; next } !/^ *- name: "/ { listed = 0 } listed && !seen[$2]++ { print $2 }' "$INSTALL_WORK/rendered")
  for name in $names; do
    type=$(cluster get secret --namespace "$namespace" --ignore-not-found --output 'jsonpath={.type}' -- "$name")
    [[ $type != kubernetes.io/docker* ]] || continue
    [ -z "$type" ] || die "the image pull Secret $name has the type $type; replace it with one from kubectl create secret docker-registry"
    cluster get namespace "$namespace" >/dev/null 2>&1 || create="$command create namespace $namespace, and then "
    die "namespace $namespace has no Secret $name; correct imagePullSecret or imagePullSecrets, or run $create$command --namespace $namespace create secret docker-registry $name --docker-server HOST --docker-username USER --docker-password PASSWORD"
  done
}

confirm_install() {
  local answer=''
  cat >&2 <<TEXT
Context:   $context ($(cluster config view --minify --output 'jsonpath={.clusters[0].cluster.server}'))
Release:   $release $(product_version)${installed:+, replacing $installed}
Namespace: $namespace, which will allow privileged pods
Images:    $registry/operator and /agent, for ${architectures// / and }
Sized for: $nodes nodes with $packages packages each${values[0]:+, unless your values differ}
TEXT
  [[ ! $yes ]] || return 0
  printf 'Continue? [y/N] ' >&2
  read -r answer || echo >&2
  [[ $answer =~ ^[Yy]([Ee][Ss])?$ ]] || die 'not confirmed, so nothing was changed; --yes skips this question'
}

explain_helm_failure() {
  local pods
  pods=$(cluster get pods --namespace "$namespace") || true
  echo "$pods" >&2
  cluster get events --namespace "$namespace" --field-selector type=Warning --sort-by .lastTimestamp | tail -n 5 >&2 || true
  [[ $pods != *ImagePull* ]] ||
    note "if the nodes need a login for $registry, create a docker-registry Secret in namespace $namespace and add --set imagePullSecret=NAME"
  die 'Helm failed. Fix the cause, and run this command again'
}
