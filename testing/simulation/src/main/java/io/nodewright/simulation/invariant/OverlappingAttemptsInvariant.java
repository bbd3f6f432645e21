package io.nodewright.simulation.invariant;

import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.OwnerReference;
import io.fabric8.kubernetes.api.model.Pod;
import io.nodewright.api.internal.NullDefaults;
import io.nodewright.simulation.server.Change;
import io.nodewright.simulation.server.Kind;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;

/// Invariant `V-once`: after deleting a Job, the operator does not re-create it while one of the
/// old Job's Pods may still run. Two attempts of a stage would then run on one host.
final class OverlappingAttemptsInvariant implements Invariant {

  private static final Set<String> TERMINAL_PHASES = Set.of("Succeeded", "Failed");

  private final Map<String, Set<String>> deletedByUs = new HashMap<>();

  @Override
  public String id() {
    return "V-once";
  }

  @Override
  public void changed(CheckContext context, Change<?> change, Findings findings) {
    if (change.kind() != Kind.JOB || !CheckContext.byOperator(change)) {
      return;
    }
    HasMetadata before = change.before();
    HasMetadata after = change.after();
    if (before == null) {
      created(context, change.name(), findings);
    } else if (before.getMetadata().getDeletionTimestamp() == null
        && (after == null || after.getMetadata().getDeletionTimestamp() != null)) {
      deletedByUs
          .computeIfAbsent(change.name(), _ -> new HashSet<>())
          .add(before.getMetadata().getUid());
    }
  }

  private void created(CheckContext context, String name, Findings findings) {
    Set<String> earlier = deletedByUs.getOrDefault(name, Set.of());
    if (earlier.isEmpty()) {
      return;
    }
    findings.checked(id());
    for (Pod pod : context.state().server().list(Kind.POD)) {
      boolean over =
          pod.getStatus() != null && TERMINAL_PHASES.contains(pod.getStatus().getPhase());
      if (!over
          && NullDefaults.list(pod.getMetadata().getOwnerReferences()).stream()
              .map(OwnerReference::getUid)
              .anyMatch(earlier::contains)) {
        findings.violated(
            id(),
            context.at(),
            "%s is created while %s of an earlier Job still runs"
                .formatted(name, pod.getMetadata().getName()));
      }
    }
  }
}
