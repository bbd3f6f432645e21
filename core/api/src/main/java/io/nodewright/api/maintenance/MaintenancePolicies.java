package io.nodewright.api.maintenance;

import io.fabric8.kubernetes.api.model.ObjectMeta;
import io.nodewright.api.internal.NullDefaults;
import io.nodewright.api.internal.SafeguardFields;
import io.nodewright.api.resource.Conditions;
import io.nodewright.api.v1alpha1.MaintenancePolicy;
import io.nodewright.api.v1alpha1.MaintenancePolicyStatus;
import io.nodewright.api.v1alpha1.MaintenancePolicyStatus.SlotStatus;
import io.nodewright.api.value.Patches;
import io.nodewright.api.value.Times;
import io.nodewright.engine.maintenance.Guardrails;
import io.nodewright.engine.maintenance.MaintenancePolicyView;
import io.nodewright.engine.maintenance.MaintenanceSlot;
import io.nodewright.engine.maintenance.MaintenanceSlot.Phase;
import io.nodewright.engine.maintenance.MaintenanceStatus;
import io.nodewright.engine.maintenance.WhileDisrupted;
import java.time.Instant;
import java.util.Objects;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// Converts between stored MaintenancePolicies and the engine's views.
public final class MaintenancePolicies {
  private static final int SUMMARIZED_SLOTS = 3;

  private MaintenancePolicies() {}

  /// The view of a policy, valid or not. CEL expressions are not compiled here.
  public static MaintenancePolicyView view(MaintenancePolicy policy) {
    ObjectMeta meta = policy.getMetadata();
    SpecDecoder decoder = new SpecDecoder();
    Guardrails spec = decoder.decode(policy.getSpec());
    WhileDisrupted whileDisrupted = decoder.whileDisrupted(policy.getSpec(), spec);
    return new MaintenancePolicyView(
        NullDefaults.text(meta.getName()),
        NullDefaults.text(meta.getUid()),
        NullDefaults.text(meta.getResourceVersion()),
        Objects.requireNonNullElse(meta.getGeneration(), 0L),
        spec,
        Stream.concat(
                SafeguardFields.MAINTENANCE_POLICY.problem(meta, policy.getSpec()).stream(),
                decoder.problems().stream())
            .toList(),
        Overrides.read(NullDefaults.map(meta.getAnnotations())),
        read(policy.getStatus()),
        "",
        whileDisrupted);
  }

  /// A JSON Patch that stores the view's status, conditional on its UID and resourceVersion.
  public static String statusPatch(MaintenancePolicyView policy) {
    MaintenanceStatus status = policy.status();
    SortedMap<String, SlotStatus> slots = new TreeMap<>();
    status.slots().forEach((node, slot) -> slots.put(node, write(slot)));
    return Patches.replacing(
        policy.uid(),
        policy.resourceVersion(),
        "/status",
        new MaintenancePolicyStatus(
            status.selected(),
            status.unavailable(),
            status.maxUnavailable(),
            status.nextWindow().equals(Instant.MAX) ? null : Times.text(status.nextWindow()),
            summary(status.slots()),
            slots,
            status.turns(),
            status.conditions().stream().map(Conditions::write).toList(),
            status.nextOpenings().isEmpty()
                ? null
                : status.nextOpenings().stream().map(Times::text).toList()));
  }

  private static String summary(SortedMap<String, MaintenanceSlot> slots) {
    int more = slots.size() - SUMMARIZED_SLOTS;
    return slots.entrySet().stream()
        .limit(SUMMARIZED_SLOTS)
        .map(
            each ->
                "%s (%s, %s)"
                    .formatted(
                        each.getKey(),
                        each.getValue().nodeWright(),
                        each.getValue().phase().word()))
        .collect(Collectors.joining(", ", "", more > 0 ? " and " + more + " more" : ""));
  }

  private static SlotStatus write(MaintenanceSlot slot) {
    return new SlotStatus(
        slot.nodeWright(),
        slot.phase().word(),
        Times.text(slot.since()),
        slot.disrupted(),
        slot.message().isEmpty() ? null : slot.message(),
        slot.location().domain().isEmpty() ? null : slot.location().domain(),
        slot.location().controlPlane() ? Boolean.TRUE : null);
  }

  private static MaintenanceStatus read(@Nullable MaintenancePolicyStatus stored) {
    if (stored == null) {
      return MaintenanceStatus.NONE;
    }
    SortedMap<String, MaintenanceSlot> slots = new TreeMap<>();
    NullDefaults.map(stored.slots()).forEach((node, slot) -> slots.put(node, read(slot)));
    return new MaintenanceStatus(
        slots,
        new TreeMap<>(NullDefaults.map(stored.turns())),
        NullDefaults.number(stored.selectedNodes(), 0),
        NullDefaults.number(stored.unavailableNodes(), 0),
        NullDefaults.number(stored.maxUnavailable(), 0),
        Times.parse(stored.nextWindow()).orElse(Instant.MAX),
        NullDefaults.list(stored.conditions()).stream().map(Conditions::read).toList(),
        NullDefaults.list(stored.nextOpenings()).stream()
            .flatMap(each -> Times.parse(each).stream())
            .toList());
  }

  /// A phase from a newer release reads as `Revoked`: the slot stays taken but permits no work.
  private static MaintenanceSlot read(SlotStatus stored) {
    return new MaintenanceSlot(
        NullDefaults.text(stored.nodeWright()),
        Stream.of(Phase.values())
            .filter(phase -> phase.word().equals(stored.phase()))
            .findFirst()
            .orElse(Phase.REVOKED),
        Times.parse(stored.since()).orElse(Instant.EPOCH),
        NullDefaults.flag(stored.disrupted(), true),
        NullDefaults.text(stored.message()),
        new MaintenanceSlot.Location(
            NullDefaults.text(stored.domain()), NullDefaults.flag(stored.controlPlane(), false)));
  }
}
