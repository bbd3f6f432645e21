# shellcheck shell=sh
# Helm and Flux uninstall a release whose install failed, and that must not delete what was there before.
# Helm writes the marker only after a successful install. One older than the ServiceAccount is from an earlier release.
created() {
  kubectl get "$1" "$2" --namespace @NAMESPACE@ --ignore-not-found -o 'jsonpath={.metadata.creationTimestamp}'
}
marker=$(created configmap @MARKER@) && account=$(created serviceaccount @MANAGER@) || exit 1
if [ -z "$marker" ] || [ -z "$account" ] || ! printf '%s\n' "$account" "$marker" | sort -c 2> /dev/null; then
  echo "This release never became ready, so nothing is deleted."
  exit 0
fi
