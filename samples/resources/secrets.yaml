# Exposes a Secret to a package's steps as $LICENSE_KEY. motd stands in for a package that needs one.
apiVersion: v1
kind: Secret
metadata:
  name: vendor-license
  namespace: nodewright # the operator's namespace
stringData:
  key: replace-me
---
apiVersion: nodewright.nvidia.com/v1alpha1
kind: NodeWright
metadata:
  name: licensed
spec:
  nodeSelectors:
    matchLabels: {pool: demo}
  packages:
    vendor:
      version: 1.0.0
      image: nodewright.local/motd
      env:
        - name: LICENSE_KEY
          valueFrom:
            secretKeyRef: {name: vendor-license, key: key}
      configMap:
        message: This host runs licensed software.
