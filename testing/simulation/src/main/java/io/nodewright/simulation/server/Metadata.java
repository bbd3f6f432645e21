package io.nodewright.simulation.server;

import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.ObjectMeta;
import io.nodewright.api.internal.NullDefaults;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;

public final class Metadata {

  private Metadata() {}

  /// A copy with its own mutable maps and lists.
  public static ObjectMeta copy(ObjectMeta from) {
    ObjectMeta copy = new ObjectMeta();
    copy.setName(from.getName());
    copy.setGenerateName(from.getGenerateName());
    copy.setNamespace(from.getNamespace());
    copy.setUid(from.getUid());
    copy.setResourceVersion(from.getResourceVersion());
    copy.setGeneration(from.getGeneration());
    copy.setCreationTimestamp(from.getCreationTimestamp());
    copy.setDeletionTimestamp(from.getDeletionTimestamp());
    copy.setDeletionGracePeriodSeconds(from.getDeletionGracePeriodSeconds());
    copy.setAnnotations(copy(from.getAnnotations()));
    copy.setLabels(copy(from.getLabels()));
    copy.setFinalizers(new ArrayList<>(NullDefaults.list(from.getFinalizers())));
    copy.setOwnerReferences(new ArrayList<>(NullDefaults.list(from.getOwnerReferences())));
    return copy;
  }

  public static boolean deleting(HasMetadata object) {
    return object.getMetadata().getDeletionTimestamp() != null;
  }

  public static List<String> finalizers(HasMetadata object) {
    return NullDefaults.list(object.getMetadata().getFinalizers());
  }

  public static boolean same(HasMetadata object, String uid) {
    return object.getMetadata().getUid().equals(uid);
  }

  static boolean same(ObjectMeta one, ObjectMeta other) {
    return NullDefaults.map(one.getAnnotations()).equals(NullDefaults.map(other.getAnnotations()))
        && NullDefaults.map(one.getLabels()).equals(NullDefaults.map(other.getLabels()))
        && NullDefaults.list(one.getFinalizers()).equals(NullDefaults.list(other.getFinalizers()))
        && NullDefaults.list(one.getOwnerReferences())
            .equals(NullDefaults.list(other.getOwnerReferences()))
        && Objects.equals(one.getDeletionTimestamp(), other.getDeletionTimestamp())
        && Objects.equals(
            one.getDeletionGracePeriodSeconds(), other.getDeletionGracePeriodSeconds());
  }

  private static Map<String, String> copy(
      @org.jspecify.annotations.Nullable Map<String, String> from) {
    return new LinkedHashMap<>(NullDefaults.map(from));
  }
}
