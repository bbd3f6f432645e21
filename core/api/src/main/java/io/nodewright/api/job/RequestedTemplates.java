package io.nodewright.api.job;

import io.fabric8.kubernetes.api.model.Container;
import io.fabric8.kubernetes.api.model.PodSpec;
import io.fabric8.kubernetes.api.model.batch.v1.Job;
import io.nodewright.api.Keys;
import io.nodewright.api.internal.NullDefaults;
import io.nodewright.engine.lifecycle.JobTemplate;
import io.nodewright.engine.lifecycle.PackageSpec;
import java.util.List;
import java.util.Map;
import tools.jackson.core.JacksonException;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.node.ObjectNode;

/// Records on a Job what the operator asked for, so that a mutating webhook's changes to the pod
/// template are not mistaken for an edit of the package.
final class RequestedTemplates {
  private static final JsonMapper JSON = new JsonMapper();

  private RequestedTemplates() {}

  /// Adds the annotation to a Job that is about to be created.
  static Job annotate(Job job, PackageSpec spec) {
    Map<String, String> annotations = job.getMetadata().getAnnotations();
    PodSpec pod = job.getSpec().getTemplate().getSpec();
    JobTemplate template =
        JobTemplates.read(pod.getInitContainers(), pod, spec.name(), annotations);
    ObjectNode json = JSON.createObjectNode();
    template.initContainers().forEach(json.putArray("initContainers")::add);
    json.put("packageImage", template.packageImage())
        .put("agentImage", template.agentImage())
        .put("envHash", template.requested().env())
        .put("resourcesHash", template.requested().resources());
    if (!spec.agentImageOverride().isEmpty()) {
      json.put("ownAgent", true);
    }
    annotations.put(Keys.REQUESTED_TEMPLATE, JSON.writeValueAsString(json));
    return job;
  }

  /// The requested template, or the stored one if the Job is from an earlier release.
  static JobTemplate read(PodSpec pod, String packageName, Map<String, String> annotations) {
    JsonNode json = parse(annotations.getOrDefault(Keys.REQUESTED_TEMPLATE, ""));
    List<String> names =
        json.path("initContainers").valueStream().map(each -> each.stringValue("")).toList();
    List<Container> own =
        NullDefaults.list(pod.getInitContainers()).stream()
            .filter(each -> names.isEmpty() || names.contains(each.getName()))
            .toList();
    JobTemplate stored = JobTemplates.read(own, pod, packageName, annotations);
    return names.isEmpty()
        ? stored
        : new JobTemplate(
            stored.initContainers(),
            json.path("packageImage").stringValue(""),
            json.path("agentImage").stringValue(""),
            stored.env(),
            stored.resources(),
            stored.configKeys(),
            stored.inspectionId(),
            new JobTemplate.Requested(
                json.path("envHash").stringValue(""),
                json.path("resourcesHash").stringValue(""),
                json.has("ownAgent")));
  }

  private static JsonNode parse(String text) {
    try {
      return JSON.readTree(text);
    } catch (JacksonException _) {
      return JSON.missingNode();
    }
  }
}
