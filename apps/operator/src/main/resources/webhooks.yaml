# The webhooks of our kinds. ${fullname}, ${namespace} and ${service} are
# filled in; nobody fills in caBundle here: the operator does, or cert-manager.
apiVersion: admissionregistration.k8s.io/v1
kind: MutatingWebhookConfiguration
metadata:
  name: ${fullname}-mutating-webhook
  labels:
    nodewright.nvidia.com/webhook-config: "true"
webhooks:
  - name: mutate-nodewright.nvidia.com
    admissionReviewVersions: [v1]
    sideEffects: None
    failurePolicy: Fail
    matchPolicy: Equivalent
    timeoutSeconds: 10
    reinvocationPolicy: Never
    clientConfig:
      service: {name: ${service}, namespace: ${namespace}, path: /mutate-nodewright-nvidia-com-v1alpha1-nodewright, port: 443}
    rules:
      - apiGroups: [nodewright.nvidia.com]
        apiVersions: [v1alpha1]
        operations: [CREATE, UPDATE]
        resources: [nodewrights]
        scope: "*"
  - name: mutate-deploymentpolicy.nvidia.com
    admissionReviewVersions: [v1]
    sideEffects: None
    failurePolicy: Fail
    matchPolicy: Equivalent
    timeoutSeconds: 10
    reinvocationPolicy: Never
    clientConfig:
      service: {name: ${service}, namespace: ${namespace}, path: /mutate-nodewright-nvidia-com-v1alpha1-deploymentpolicy, port: 443}
    rules:
      - apiGroups: [nodewright.nvidia.com]
        apiVersions: [v1alpha1]
        operations: [CREATE, UPDATE]
        resources: [deploymentpolicies]
        scope: "*"
  - name: mutate-maintenancepolicy.nvidia.com
    admissionReviewVersions: [v1]
    sideEffects: None
    failurePolicy: Fail
    matchPolicy: Equivalent
    timeoutSeconds: 10
    reinvocationPolicy: Never
    clientConfig:
      service: {name: ${service}, namespace: ${namespace}, path: /mutate-nodewright-nvidia-com-v1alpha1-maintenancepolicy, port: 443}
    rules:
      - apiGroups: [nodewright.nvidia.com]
        apiVersions: [v1alpha1]
        operations: [CREATE, UPDATE]
        resources: [maintenancepolicies]
        scope: "*"
---
apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingWebhookConfiguration
metadata:
  name: ${fullname}-validating-webhook
  labels:
    nodewright.nvidia.com/webhook-config: "true"
webhooks:
  - name: validate-nodewright.nvidia.com
    admissionReviewVersions: [v1]
    sideEffects: None
    failurePolicy: Fail
    matchPolicy: Equivalent
    timeoutSeconds: 10
    clientConfig:
      service: {name: ${service}, namespace: ${namespace}, path: /validate-nodewright-nvidia-com-v1alpha1-nodewright, port: 443}
    rules:
      - apiGroups: [nodewright.nvidia.com]
        apiVersions: [v1alpha1]
        operations: [CREATE, UPDATE]
        resources: [nodewrights]
        scope: "*"
  - name: validate-deploymentpolicy.nvidia.com
    admissionReviewVersions: [v1]
    sideEffects: None
    failurePolicy: Fail
    matchPolicy: Equivalent
    timeoutSeconds: 10
    clientConfig:
      service: {name: ${service}, namespace: ${namespace}, path: /validate-nodewright-nvidia-com-v1alpha1-deploymentpolicy, port: 443}
    rules:
      - apiGroups: [nodewright.nvidia.com]
        apiVersions: [v1alpha1]
        operations: [CREATE, UPDATE, DELETE]
        resources: [deploymentpolicies]
        scope: "*"
  - name: validate-maintenancepolicy.nvidia.com
    admissionReviewVersions: [v1]
    sideEffects: None
    failurePolicy: Fail
    matchPolicy: Equivalent
    timeoutSeconds: 10
    clientConfig:
      service: {name: ${service}, namespace: ${namespace}, path: /validate-nodewright-nvidia-com-v1alpha1-maintenancepolicy, port: 443}
    rules:
      - apiGroups: [nodewright.nvidia.com]
        apiVersions: [v1alpha1]
        operations: [CREATE, UPDATE]
        resources: [maintenancepolicies]
        scope: "*"
  - name: warn-nodewright-deletion.nvidia.com
    admissionReviewVersions: [v1]
    sideEffects: None
    failurePolicy: Ignore
    matchPolicy: Equivalent
    timeoutSeconds: 3
    clientConfig:
      service: {name: ${service}, namespace: ${namespace}, path: /validate-nodewright-nvidia-com-v1alpha1-nodewright, port: 443}
    rules:
      - apiGroups: [nodewright.nvidia.com]
        apiVersions: [v1alpha1]
        operations: [DELETE]
        resources: [nodewrights]
        scope: "*"
