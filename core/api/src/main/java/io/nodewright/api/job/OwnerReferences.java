package io.nodewright.api.job;

import io.fabric8.kubernetes.api.model.ObjectMeta;
import io.fabric8.kubernetes.api.model.OwnerReference;
import io.nodewright.api.Keys;
import io.nodewright.api.internal.NullDefaults;
import java.util.Optional;

/// Finds an object's controller owner reference.
final class OwnerReferences {

  private OwnerReferences() {}

  static Optional<OwnerReference> controller(ObjectMeta meta) {
    return NullDefaults.list(meta.getOwnerReferences()).stream()
        .filter(each -> NullDefaults.flag(each.getController(), false))
        .findFirst();
  }

  static Optional<OwnerReference> nodeWright(ObjectMeta meta) {
    return controller(meta)
        .filter(
            each ->
                "NodeWright".equals(each.getKind())
                    && NullDefaults.text(each.getApiVersion()).startsWith(Keys.GROUP + "/"));
  }

  static Optional<OwnerReference> job(ObjectMeta meta) {
    return controller(meta)
        .filter(
            each ->
                "Job".equals(each.getKind())
                    && NullDefaults.text(each.getApiVersion()).startsWith("batch/"));
  }
}
