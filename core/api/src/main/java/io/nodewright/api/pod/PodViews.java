package io.nodewright.api.pod;

import io.fabric8.kubernetes.api.model.ObjectMeta;
import io.fabric8.kubernetes.api.model.OwnerReference;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.PodSpec;
import io.fabric8.kubernetes.api.model.PodStatus;
import io.nodewright.api.Keys;
import io.nodewright.api.internal.NullDefaults;
import io.nodewright.api.value.Times;
import io.nodewright.api.value.Tolerations;
import io.nodewright.engine.drain.OperatorPodPlacement;
import io.nodewright.engine.drain.PodRef;
import io.nodewright.engine.drain.PodView;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/// Converts pods to the view that drains and `podNonInterruptLabels` checks use.
public final class PodViews {

  private static final String MIRROR = "kubernetes.io/config.mirror";

  /// The value of `system-cluster-critical`. Users' classes cannot reach it.
  private static final int SYSTEM_PRIORITY = 2_000_000_000;

  private final String namespace;

  /// @param namespace the operator's namespace, used to recognize package pods and its own pods
  public PodViews(String namespace) {
    this.namespace = namespace;
  }

  /// Extracts the fields that the engine needs; empty if the pod is not scheduled.
  public Optional<PodView> of(Pod pod) {
    PodSpec spec = pod.getSpec();
    if (spec == null || NullDefaults.text(spec.getNodeName()).isEmpty()) {
      return Optional.empty();
    }
    ObjectMeta meta = pod.getMetadata();
    Map<String, String> labels = NullDefaults.map(meta.getLabels());
    return Optional.of(
        new PodView(
            new PodRef(
                NullDefaults.text(meta.getNamespace()),
                meta.getName(),
                NullDefaults.text(meta.getUid())),
            spec.getNodeName(),
            new TreeMap<>(labels),
            finished(pod.getStatus()),
            NullDefaults.map(meta.getAnnotations()).containsKey(MIRROR),
            PodView.tolerateCordon(
                NullDefaults.list(spec.getTolerations()).stream().map(Tolerations::read).toList()),
            namespace.equals(meta.getNamespace())
                && labels.containsKey(Keys.NAME)
                && labels.containsKey(Keys.PACKAGE),
            controller(meta),
            meta.getDeletionTimestamp() != null,
            NullDefaults.list(spec.getVolumes()).stream()
                .anyMatch(each -> each.getEmptyDir() != null),
            owner(meta).map(OwnerReference::getUid).orElse(""),
            false,
            termination(meta, spec, pod.getStatus()),
            claims(meta, spec),
            namespace.equals(meta.getNamespace()) && labels.containsKey(Keys.OPERATOR_POD)
                ? OperatorPodViews.placement(spec)
                : OperatorPodPlacement.NONE));
  }

  private static PodView.Termination termination(ObjectMeta meta, PodSpec spec, PodStatus status) {
    Optional<Instant> due = Times.parse(meta.getDeletionTimestamp());
    return new PodView.Termination(
        due.orElse(Instant.MAX),
        due.isPresent() ? List.copyOf(NullDefaults.list(meta.getFinalizers())) : List.of(),
        NullDefaults.number(spec.getPriority(), 0) >= SYSTEM_PRIORITY,
        NullDefaults.map(meta.getAnnotations()).containsKey(MIRROR) && !ready(status));
  }

  private static boolean ready(PodStatus status) {
    return status != null
        && NullDefaults.list(status.getConditions()).stream()
            .anyMatch(each -> "Ready".equals(each.getType()) && "True".equals(each.getStatus()));
  }

  private static List<String> claims(ObjectMeta meta, PodSpec spec) {
    return NullDefaults.list(spec.getVolumes()).stream()
        .filter(each -> each.getPersistentVolumeClaim() != null || each.getEphemeral() != null)
        .map(
            each ->
                each.getEphemeral() != null
                    ? meta.getName() + "-" + each.getName()
                    : each.getPersistentVolumeClaim().getClaimName())
        .map(name -> meta.getNamespace() + "/" + name)
        .toList();
  }

  static boolean finished(PodStatus status) {
    String phase = status == null ? "" : NullDefaults.text(status.getPhase());
    return phase.equals("Succeeded") || phase.equals("Failed");
  }

  private static Optional<OwnerReference> owner(ObjectMeta meta) {
    return NullDefaults.list(meta.getOwnerReferences()).stream()
        .filter(each -> NullDefaults.flag(each.getController(), false))
        .findFirst();
  }

  private static PodView.Controller controller(ObjectMeta meta) {
    return owner(meta)
        .map(OwnerReference::getKind)
        .map(
            kind ->
                kind.equals("DaemonSet") ? PodView.Controller.DAEMON_SET : PodView.Controller.OTHER)
        .orElse(PodView.Controller.NONE);
  }
}
