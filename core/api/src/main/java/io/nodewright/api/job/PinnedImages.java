package io.nodewright.api.job;

import io.fabric8.kubernetes.api.model.Container;
import io.fabric8.kubernetes.api.model.PodSpec;
import io.fabric8.kubernetes.api.model.batch.v1.Job;
import io.nodewright.api.Keys;
import io.nodewright.api.internal.NullDefaults;
import io.nodewright.library.Catalog;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.stream.Stream;

/// Makes a Job run the images that a preflight has pulled, so that its pod needs no registry. A
/// package of the standard library resolves to the agent image.
final class PinnedImages {
  private PinnedImages() {}

  /// Rewrites the Job's containers in place.
  ///
  /// @param pulled the digest of each image; an image with an empty digest keeps its tag
  static void pin(Job job, SortedMap<String, String> pulled, String agentImage) {
    SortedSet<String> lines = new TreeSet<>();
    for (Container container : containers(job)) {
      String requested = container.getImage();
      String image = Catalog.isLibraryImage(requested) ? agentImage : requested;
      String digest = pulled.getOrDefault(image, "");
      if (pulled.containsKey(image)) {
        preferLocal(container);
      }
      if (!digest.isEmpty() && !image.contains("@")) {
        image = image.replaceFirst(":[^/]*$", "") + "@" + digest;
      }
      if (!image.equals(requested)) {
        container.setImage(image);
        lines.add(container.getName() + " " + requested);
      }
    }
    if (!lines.isEmpty()) {
      job.getMetadata().getAnnotations().put(Keys.PINNED_IMAGES, String.join("\n", lines));
    }
  }

  static void preferLocal(Container container) {
    if ("Always".equals(container.getImagePullPolicy())) {
      container.setImagePullPolicy("IfNotPresent");
    }
  }

  /// The container's image before it was pinned, which is the one to compare with the spec.
  static String requested(Container container, Map<String, String> annotations) {
    String prefix = container.getName() + " ";
    return annotations
        .getOrDefault(Keys.PINNED_IMAGES, "")
        .lines()
        .filter(line -> line.startsWith(prefix))
        .map(line -> line.substring(prefix.length()))
        .findFirst()
        .orElse(NullDefaults.text(container.getImage()));
  }

  private static List<Container> containers(Job job) {
    PodSpec pod = job.getSpec().getTemplate().getSpec();
    return Stream.concat(pod.getInitContainers().stream(), pod.getContainers().stream()).toList();
  }
}
