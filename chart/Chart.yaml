apiVersion: v2
name: nodewright
description: Installs the NodeWright operator, which changes the hosts of a cluster node by node, package by package.
type: application
# Both versions are copies of <revision> in pom.xml.
version: 0.23.0
appVersion: 0.23.0
kubeVersion: ">=1.30.0-0"
keywords: [nodes, hosts, drivers, kernel, reboot, rollout]
