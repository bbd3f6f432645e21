package io.nodewright.sandbox;

public final class Deployments {

  private Deployments() {}

  /// A Deployment in the `default` namespace whose pods have the label `app=NAME`.
  ///
  /// @param readyAfter seconds from start to readiness
  /// @param endsAfter seconds from SIGTERM to exit
  /// @param grace the termination grace period, in seconds
  public static String yaml(
      String name, int replicas, String readyAfter, String endsAfter, int grace) {
    return """
        apiVersion: apps/v1
        kind: Deployment
        metadata: {name: %s, namespace: default}
        spec:
          replicas: %d
          selector: {matchLabels: {app: %s}}
          template:
            metadata:
              labels: {app: %s}
              annotations:
                sandbox.nodewright.local/ready-after: "%s"
                sandbox.nodewright.local/ends-after: "%s"
            spec:
              terminationGracePeriodSeconds: %d
              automountServiceAccountToken: false
              containers: [{name: main, image: "nodewright.local/workload:1"}]
        """
        .formatted(name, replicas, name, name, readyAfter, endsAfter, grace);
  }
}
