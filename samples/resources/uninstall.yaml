# To remove the package from the hosts, set uninstall.apply to true or delete the NodeWright.
apiVersion: nodewright.nvidia.com/v1alpha1
kind: NodeWright
metadata:
  name: maintenance
spec:
  nodeSelectors:
    matchLabels: {pool: demo}
  packages:
    banner:
      version: 1.0.0
      image: nodewright.local/motd
      uninstall: {enabled: true, apply: false}
      configMap:
        message: Maintenance is planned for Saturday.
