# shellcheck shell=sh
# Deletes all NodeWrights, then the policies: the webhook refuses to delete a policy that is in use.
timeout=@SECONDS@
left=$((timeout - 10))
[ "$left" -gt 5 ] || left=5
end=$(($(date +%s) + left))

timed_out() {
  echo "Timed out waiting for $1 to be deleted:"
  kubectl get "$1" -o 'custom-columns=NAME:.metadata.name,FINALIZERS:.metadata.finalizers,STATUS:.status.status' 2>&1
  echo "Uninstall stages may need more time, or be held by a MaintenancePolicy. The operator keeps running: run helm uninstall again once they have finished."
  exit 1
}

# Succeeds only if the API server confirms that no resource of this type is left.
all_gone() {
  if names=$(kubectl get "$1" -o name 2> /tmp/error); then
    [ -z "$names" ]
    return
  fi
  cat /tmp/error
  # kubectl also reports an unknown type when discovery fails, so ask for the API group itself.
  grep -q "the server doesn't have a resource type" /tmp/error || return 1
  if served=$(kubectl get --raw "/apis/${1#*.}/v1alpha1" 2> /tmp/error); then
    ! echo "$served" | grep -q "\"${1%%.*}\""
  else
    grep -q NotFound /tmp/error
  fi
}

# A deletion cannot be withdrawn, and only a running operator can complete it.
await_operator() {
  until [ -n "$(kubectl get deployment @MANAGER@ --namespace @NAMESPACE@ -o 'jsonpath={.status.availableReplicas}')" ]; do
    if [ "$(date +%s)" -ge "$end" ]; then
      echo "Timed out waiting for the operator to become available, so $1 were not deleted."
      echo "Repair the operator and uninstall again, or keep the resources with helm uninstall --no-hooks."
      exit 1
    fi
    sleep 1
  done
}

remove() {
  all_gone "$1" || await_operator "$1"
  until all_gone "$1"; do
    [ "$(date +%s)" -lt "$end" ] || timed_out "$1"
    kubectl delete "$1" --all --ignore-not-found --wait=false > /dev/null
    sleep 1
  done
  echo "$1: all gone"
}

# Legacy resources go first, or the operator would mirror them again.
remove skyhooks.skyhook.nvidia.com
remove nodewrights.nodewright.nvidia.com
remove deploymentpolicies.skyhook.nvidia.com
remove deploymentpolicies.nodewright.nvidia.com
# Last, because they also govern uninstall stages.
remove maintenancepolicies.nodewright.nvidia.com
