package io.nodewright.operator.legacy;

import io.fabric8.kubernetes.api.model.ObjectMeta;
import io.fabric8.kubernetes.client.dsl.base.PatchType;
import io.fabric8.kubernetes.client.utils.KubernetesSerialization;
import io.nodewright.api.Keys;
import io.nodewright.api.internal.NullDefaults;
import io.nodewright.api.legacy.Conversion;
import io.nodewright.api.legacy.LegacyKind;
import io.nodewright.api.v1alpha1.DeploymentPolicy;
import io.nodewright.api.v1alpha1.NodeWright;
import io.nodewright.api.value.Patches;
import io.nodewright.engine.snapshot.NodeWrightView;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import tools.jackson.databind.JsonNode;

/// Writes the NodeWright API copies (mirrors) of Skyhook API objects. Those objects are read from
/// the API server, so that a stale cache cannot recreate the NodeWright of a deleted Skyhook.
record MirrorWrites(MigrationContext context) {

  private static final Logger LOG = LoggerFactory.getLogger(MirrorWrites.class);

  /// Creates or updates the mirror of the legacy object with this name, if that object exists.
  ///
  /// @return false if the legacy object has a spec change that will not be copied to its mirror
  boolean sync(LegacyKind kind, String name) {
    Optional<JsonNode> source = context.read(kind.path() + "/" + name);
    if (source.isEmpty() || Conversion.terminating(source.get())) {
      return true;
    }
    String path = kind.targetPath() + "/" + name;
    Optional<JsonNode> target = context.read(path);
    if (target.isEmpty()) {
      create(kind, source.get());
      return true;
    }
    Conversion.update(source.get(), target.get())
        .ifPresent(
            patch ->
                cache(
                    kind,
                    () -> context.writes().patch(path, PatchType.JSON, patch, JsonNode.class)));
    return !Conversion.conflicts(source.get(), target.get());
  }

  /// Removes the Skyhook operator's finalizer, which nothing else would remove.
  void removeFinalizer(LegacyKind kind, ObjectMeta source) {
    List<String> finalizers = new ArrayList<>(NullDefaults.list(source.getFinalizers()));
    if (finalizers.remove(Keys.LEGACY_FINALIZER)) {
      if (kind == LegacyKind.SKYHOOK) {
        context.caches().nodeWrights().view(source.getName()).ifPresent(this::adoptBeforeDeletion);
      }
      String patch =
          Patches.merge(
              source.getUid(),
              Map.of("resourceVersion", source.getResourceVersion(), "finalizers", finalizers),
              Map.of());
      context
          .writes()
          .patch(kind.path() + "/" + source.getName(), PatchType.JSON_MERGE, patch, JsonNode.class);
    }
  }

  /// Copies the Skyhook's pending config changes and takes over its ConfigMaps. This runs even
  /// while the migration is on hold, because deleting the Skyhook would lose both.
  private void adoptBeforeDeletion(NodeWrightView nodeWright) {
    SkyhookStateMigrator state = new SkyhookStateMigrator(context);
    state.adoptConfigMaps(nodeWright);
    state.adoptConfigUpdates(nodeWright.name());
  }

  private void create(LegacyKind kind, JsonNode source) {
    String policy = source.at("/spec/deploymentPolicy").stringValue("");
    if (kind == LegacyKind.SKYHOOK && !policy.isEmpty()) {
      // Mirror the policy first: the webhook rejects a NodeWright whose policy does not exist.
      sync(LegacyKind.POLICY, URLEncoder.encode(policy, StandardCharsets.UTF_8));
    }
    cache(
        kind,
        () -> context.writes().send("POST", kind.targetPath(), Conversion.target(kind, source)));
    LOG.atInfo()
        .addKeyValue("kind", kind.kind())
        .addKeyValue("object", Conversion.name(source))
        .log("Mirrored a legacy object");
  }

  private void cache(LegacyKind kind, Supplier<Object> write) {
    KubernetesSerialization json = context.client().getKubernetesSerialization();
    switch (kind) {
      case SKYHOOK ->
          context
              .caches()
              .nodeWrights()
              .write(() -> json.convertValue(write.get(), NodeWright.class));
      case POLICY ->
          context
              .caches()
              .policies()
              .write(() -> json.convertValue(write.get(), DeploymentPolicy.class));
    }
    context.reconcileAll().run();
  }
}
