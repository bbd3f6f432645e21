# shellcheck shell=sh
# Selectors are immutable, so delete a Deployment that has a different one or predates WEBHOOK_SERVICE_NAME.
# A failed read must not be mistaken for a different selector.
set -e
deployment=@DEPLOYMENT@
wanted="control-plane=controller-manager app.kubernetes.io/name=@NAME@ app.kubernetes.io/instance=@INSTANCE@"
if ! kubectl get deployment "$deployment" --namespace @NAMESPACE@ -o name 2> /tmp/why; then
  cat /tmp/why
  grep -q NotFound /tmp/why && exit 0
  exit 1
fi
# shellcheck disable=SC2016 # Go template variables
selects=$(kubectl get deployment "$deployment" --namespace @NAMESPACE@ -o go-template='{{range $key, $value := .spec.selector.matchLabels}}{{$key}}={{$value}} {{end}}')
service=$(kubectl get deployment "$deployment" --namespace @NAMESPACE@ -o jsonpath='{.spec.template.spec.containers[*].env[?(@.name=="WEBHOOK_SERVICE_NAME")].name}')
same=yes
for label in $wanted; do
  case " $selects " in *" $label "*) ;; *) same=no ;; esac
done
[ "$(echo "$selects" | wc -w)" -eq 3 ] || same=no
if [ "$same" = yes ] && [ -n "$service" ]; then
  echo "$deployment already has the current selector: nothing to do"
  exit 0
fi
# These apply a hook together with the Deployment, so they would not create that again.
creator=$(managers job/@JOB@ containers)
case $creator in kubectl* | kustomize-controller)
  echo "$creator applied this Job, so $deployment is kept. If its selector cannot be updated, delete it and apply again."
  exit 0
  ;;
esac
kubectl delete deployment "$deployment" --namespace @NAMESPACE@ --wait --timeout=100s
