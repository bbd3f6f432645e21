# Fails `kubeadm upgrade apply` at the worst point: the API server and kubeadm's ConfigMap
# already have the new version, but the add-ons do not.
apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingAdmissionPolicy
metadata: {name: freeze-kube-proxy}
spec:
  matchConstraints:
    resourceRules:
      - apiGroups: [apps]
        apiVersions: [v1]
        operations: [UPDATE]
        resources: [daemonsets]
        resourceNames: [kube-proxy]
  validations:
    - {expression: "false", message: kube-proxy is frozen}
---
apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingAdmissionPolicyBinding
metadata: {name: freeze-kube-proxy}
spec: {policyName: freeze-kube-proxy, validationActions: [Deny]}
