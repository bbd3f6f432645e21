# Installs without disruption. A later edit of sysctl.conf drains and reboots one node at a time.
apiVersion: nodewright.nvidia.com/v1alpha1
kind: NodeWright
metadata:
  name: network-tuning
spec:
  nodeSelectors:
    matchLabels: {pool: demo}
  interruptionBudget: {count: 1}
  packages:
    network:
      version: 2.0.0
      image: nodewright.local/sysctl-lite
      configMap:
        sysctl.conf: |
          net.ipv4.tcp_max_syn_backlog = 1024
      configInterrupts:
        sysctl.conf: {type: reboot}
