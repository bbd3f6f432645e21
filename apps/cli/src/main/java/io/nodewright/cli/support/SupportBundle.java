package io.nodewright.cli.support;

import io.nodewright.api.value.Times;
import io.nodewright.cli.cluster.ApiClient;
import io.nodewright.cli.cluster.ApiFailure;
import io.nodewright.cli.cluster.OperatorDiscovery;
import io.nodewright.cli.console.JsonYamlPrinter;
import io.nodewright.cli.explain.Explanation;
import io.nodewright.masking.Masker;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.function.UnaryOperator;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/// Writes the parts of a support bundle. A part that cannot be read is listed as omitted instead of
/// failing the command, because a bundle is needed most when the cluster is unhealthy.
public final class SupportBundle {
  private static final int MAX_PODS_WITH_LOGS = 50;

  /// Matches an event message or operator log line that quotes a step's output. Everything after
  /// its first colon is masked, because events and logs outlive the NodeWrights and revisions from
  /// which the sensitive values are read.
  private static final Pattern QUOTES_STEP =
      Pattern.compile("step \\\\*\"|\\[container |\\[truncated]|last error");

  private static final Set<String> INSPECTION_REASONS = Set.of("Drift", "Inspection");

  private final ApiClient api;
  private final OperatorDiscovery operator;
  private final String namespace;
  private final BundleArchive archive;
  private final PackageValues values;
  private final Redactor redactor;
  private final List<String> omitted = new ArrayList<>();

  /// Reads the values to mask, so that all are known before anything is written.
  public SupportBundle(ApiClient api, OperatorDiscovery operator, BundleArchive archive) {
    this.api = api;
    this.operator = operator;
    this.archive = archive;
    namespace = ApiClient.encoded(operator.namespace());
    values = new PackageValues(api, namespace);
    ResourceCollection.withValues(namespace).forEach(values::addFrom);
    redactor = new Redactor(values);
    values
        .errors()
        .forEach(
            error ->
                omit(
                    "messages and package logs",
                    "cannot read the values to mask in them: " + error));
  }

  /// Adds the objects, events and wait reasons.
  public void addClusterState() {
    Stream.concat(
            ResourceCollection.withValues(namespace).stream(),
            ResourceCollection.others(namespace).stream())
        .forEach(source -> addList("objects", source, UnaryOperator.identity()));
    ResourceCollection.events(namespace)
        .forEach(source -> addList("events", source, SupportBundle::event));
    attempt("wait reasons", this::addWaitReasons);
  }

  /// Adds the logs of the operator, and of the most relevant package pods.
  public void addLogs() {
    attempt(
        "operator logs",
        () -> addPodLogs(ResourceCollection.operatorPods(namespace), SupportBundle::operatorLog));
    if (values.complete()) {
      attempt(
          "package logs",
          () -> addPodLogs(ResourceCollection.packagePods(namespace), UnaryOperator.identity()));
    }
  }

  /// Adds the summary and completes the archive.
  ///
  /// @return what was left out, and why
  public List<String> finish(String pluginVersion) {
    ObjectNode summary =
        JsonYamlPrinter.object()
            .put("created", Times.text(Instant.now()))
            .put("namespace", operator.namespace());
    ObjectNode versions = summary.putObject("versions").put("plugin", pluginVersion);
    operator
        .deployment()
        .ifPresentOrElse(
            found -> versions.put("operator", found.version()),
            () ->
                omit(
                    "the operator's version",
                    "no readable Deployment in namespace " + namespace + "; check --namespace"));
    attempt(
        "the Kubernetes version",
        () -> versions.put("kubernetes", api.json("/version").path("gitVersion").stringValue("")));
    omitted.forEach(summary.putArray("omitted")::add);
    archive.add("summary.yaml", JsonYamlPrinter.yaml(summary));
    archive.finish();
    return List.copyOf(omitted);
  }

  /// Streams the objects, as a large cluster's do not fit in memory.
  private void addList(String folder, ResourceCollection source, UnaryOperator<JsonNode> prepare) {
    String file = folder + "/" + source.name() + ".json";
    archive.add(file, "");
    attempt(
        file,
        () ->
            source.read(
                api,
                item ->
                    archive.append(JsonYamlPrinter.json(redactor.object(prepare.apply(item))))));
  }

  private void addWaitReasons() {
    Explanation fleet =
        Explanation.read(api, operator.namespace(), operator.deployment().orElse(null));
    for (String name : fleet.snapshot().nodeWrights().keySet()) {
      archive.add(
          "wait-reasons/" + name + ".json",
          JsonYamlPrinter.json(redactor.object(fleet.of(name, Instant.now()).document())));
    }
  }

  private void addPodLogs(ResourceCollection source, UnaryOperator<String> prepare) {
    List<PodLogs> pods = new ArrayList<>();
    source.read(api, pod -> pods.add(PodLogs.of(pod)));
    if (pods.size() > MAX_PODS_WITH_LOGS) {
      omit(
          "the logs of " + (pods.size() - MAX_PODS_WITH_LOGS) + " older or successful pods",
          "the limit is " + MAX_PODS_WITH_LOGS);
    }
    for (PodLogs pod :
        pods.stream().sorted(PodLogs.BY_RELEVANCE).limit(MAX_PODS_WITH_LOGS).toList()) {
      attempt(
          "logs of pod " + pod.pod(),
          () ->
              pod.paths()
                  .forEach(
                      (file, path) -> {
                        String log = new String(api.get(path), StandardCharsets.UTF_8);
                        archive.add(
                            "logs/" + pod.pod() + "/" + file, redactor.text(prepare.apply(log)));
                      }));
    }
  }

  private static JsonNode event(JsonNode event) {
    String message = event.path("message").stringValue("");
    boolean quotes =
        QUOTES_STEP.matcher(message).find()
            || INSPECTION_REASONS.contains(event.path("reason").stringValue(""));
    return quotes ? ((ObjectNode) event).put("message", withoutQuotation(message)) : event;
  }

  private static String operatorLog(String log) {
    return log.lines()
        .map(line -> (QUOTES_STEP.matcher(line).find() ? withoutQuotation(line) : line) + "\n")
        .collect(Collectors.joining());
  }

  private static String withoutQuotation(String message) {
    return message.replaceFirst("(?s): .*", ": " + Masker.MASK);
  }

  private void attempt(String part, Runnable add) {
    try {
      add.run();
    } catch (ApiFailure e) {
      omit(part, e.line());
    }
  }

  private void omit(String part, String cause) {
    omitted.add(part + ": " + redactor.text(cause));
  }
}
