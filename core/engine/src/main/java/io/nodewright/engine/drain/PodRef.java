package io.nodewright.engine.drain;

import java.util.Comparator;

/// Identifies a pod. A later pod with the same name has another UID.
public record PodRef(String namespace, String name, String uid) implements Comparable<PodRef> {

  private static final Comparator<PodRef> ORDER =
      Comparator.comparing(PodRef::namespace)
          .thenComparing(PodRef::name)
          .thenComparing(PodRef::uid);

  /// `namespace/name`, for messages.
  public String shown() {
    return namespace + "/" + name;
  }

  @Override
  public int compareTo(PodRef other) {
    return ORDER.compare(this, other);
  }
}
