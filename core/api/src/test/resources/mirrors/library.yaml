kind: Skyhook
metadata: {name: tuning, generation: 1}
spec:
  interruptionBudget: {count: 2}
  packages:
    host:
      version: 1.0.0
      image: nodewright.internal/host
      interrupt: {type: reboot, when: Required}
      configMap: {sysctl.conf: vm.swappiness=10, grub.conf: iommu=pt}
    script: {version: 1.0.0, image: nodewright.internal/script, configMap: {config.sh: "true"}}
