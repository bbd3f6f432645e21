version: 2
updates:
  - package-ecosystem: maven
    directory: /
    schedule: {interval: weekly}
    groups:
      minor:
        update-types: [minor, patch]
  - package-ecosystem: github-actions
    directories: [/, /.github/actions/setup]
    schedule: {interval: monthly}
  - package-ecosystem: gomod
    directories: [/tools/gitops-health, /tools/flux-sync]
    schedule: {interval: monthly}
