package io.nodewright.sandbox.kubelet;

import java.util.Collection;

enum PodPhase {
  PENDING("Pending"),
  RUNNING("Running"),
  SUCCEEDED("Succeeded"),
  FAILED("Failed");

  private final String text;

  PodPhase(String text) {
    this.text = text;
  }

  /// The value of `status.phase`.
  String text() {
    return text;
  }

  boolean terminal() {
    return this == SUCCEEDED || this == FAILED;
  }

  static PodPhase of(PodStatusInputs facts, String restartPolicy) {
    PodPhase byContainers = byContainers(facts, restartPolicy);
    return switch (facts.disposition()) {
      case PodDisposition.Active _ -> byContainers;
      case PodDisposition.Terminated _ -> byContainers == SUCCEEDED ? SUCCEEDED : FAILED;
      case PodDisposition.Rejected _ -> FAILED;
    };
  }

  private static PodPhase byContainers(PodStatusInputs facts, String restartPolicy) {
    Collection<ContainerRecord> init = facts.init().values();
    Collection<ContainerRecord> main = facts.main().values();
    boolean never = restartPolicy.equals("Never");
    if (never && init.stream().anyMatch(ContainerRecord::failed)) {
      return FAILED;
    }
    if (!init.stream().allMatch(ContainerRecord::succeeded)) {
      return PENDING;
    }
    boolean allEnded = main.stream().allMatch(record -> record.succeeded() || record.failed());
    if (allEnded && !restartPolicy.equals("Always")) {
      boolean failed = main.stream().anyMatch(ContainerRecord::failed);
      return !failed ? SUCCEEDED : never ? FAILED : RUNNING;
    }
    return main.stream().anyMatch(ContainerRecord::everRan) ? RUNNING : PENDING;
  }
}
