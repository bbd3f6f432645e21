package io.nodewright.engine.snapshot;

import static java.util.Objects.requireNonNull;

import io.nodewright.engine.revision.RevisionAnnotations;
import io.nodewright.engine.revision.Rollback;
import io.nodewright.engine.status.PublishedStatus;
import java.time.Instant;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// Builds a [NodeWrightView]. It is not generated, because released programs call the static
/// factory, whose signature a generator would change with each new component.
public class NodeWrightViewBuilder {
  private String name;
  private String uid;
  private String resourceVersion;
  private long generation;
  private Instant created;
  private boolean paused;
  private boolean disabled;
  private boolean deleting;
  private boolean finalizer;
  private String operatorVersion;
  private NodeWrightSpec spec;
  private List<String> specProblems;
  private PublishedStatus status;
  private SortedMap<String, Integer> stoppedCompartments;
  private boolean deletingDependents;
  private RevisionAnnotations annotations;
  private Rollback rollback;
  private boolean rebootRequest;

  @SuppressWarnings("NullAway.Init") // build() checks that each component is set
  private NodeWrightViewBuilder() {}

  public static NodeWrightViewBuilder builder() {
    return new NodeWrightViewBuilder();
  }

  public static NodeWrightViewBuilder builder(NodeWrightView from) {
    return builder()
        .name(from.name())
        .uid(from.uid())
        .resourceVersion(from.resourceVersion())
        .generation(from.generation())
        .created(from.created())
        .paused(from.paused())
        .disabled(from.disabled())
        .deleting(from.deleting())
        .finalizer(from.finalizer())
        .operatorVersion(from.operatorVersion())
        .spec(from.spec())
        .specProblems(from.specProblems())
        .status(from.status())
        .stoppedCompartments(from.stoppedCompartments())
        .deletingDependents(from.deletingDependents())
        .annotations(from.annotations())
        .rollback(from.rollback())
        .rebootRequest(from.rebootRequest());
  }

  /// Leaves `rebootRequest` at its default.
  @SuppressWarnings("IdentifierName") // the name is public API
  public static NodeWrightView NodeWrightView(
      String name,
      String uid,
      String resourceVersion,
      long generation,
      Instant created,
      boolean paused,
      boolean disabled,
      boolean deleting,
      boolean finalizer,
      String operatorVersion,
      NodeWrightSpec spec,
      List<String> specProblems,
      PublishedStatus status,
      SortedMap<String, Integer> stoppedCompartments,
      boolean deletingDependents,
      RevisionAnnotations annotations,
      Rollback rollback) {
    return builder()
        .name(name)
        .uid(uid)
        .resourceVersion(resourceVersion)
        .generation(generation)
        .created(created)
        .paused(paused)
        .disabled(disabled)
        .deleting(deleting)
        .finalizer(finalizer)
        .operatorVersion(operatorVersion)
        .spec(spec)
        .specProblems(specProblems)
        .status(status)
        .stoppedCompartments(stoppedCompartments)
        .deletingDependents(deletingDependents)
        .annotations(annotations)
        .rollback(rollback)
        .build();
  }

  /// The names and values of the components.
  public static Stream<Map.Entry<String, Object>> stream(NodeWrightView from) {
    return Stream.<Map.Entry<String, Object>>of(
        Map.entry("name", from.name()),
        Map.entry("uid", from.uid()),
        Map.entry("resourceVersion", from.resourceVersion()),
        Map.entry("generation", from.generation()),
        Map.entry("created", from.created()),
        Map.entry("paused", from.paused()),
        Map.entry("disabled", from.disabled()),
        Map.entry("deleting", from.deleting()),
        Map.entry("finalizer", from.finalizer()),
        Map.entry("operatorVersion", from.operatorVersion()),
        Map.entry("spec", from.spec()),
        Map.entry("specProblems", from.specProblems()),
        Map.entry("status", from.status()),
        Map.entry("stoppedCompartments", from.stoppedCompartments()),
        Map.entry("deletingDependents", from.deletingDependents()),
        Map.entry("annotations", from.annotations()),
        Map.entry("rollback", from.rollback()),
        Map.entry("rebootRequest", from.rebootRequest()));
  }

  public NodeWrightView build() {
    return new NodeWrightView(
        requireNonNull(name, "name is required"),
        requireNonNull(uid, "uid is required"),
        requireNonNull(resourceVersion, "resourceVersion is required"),
        generation,
        requireNonNull(created, "created is required"),
        paused,
        disabled,
        deleting,
        finalizer,
        requireNonNull(operatorVersion, "operatorVersion is required"),
        requireNonNull(spec, "spec is required"),
        requireNonNull(specProblems, "specProblems is required"),
        requireNonNull(status, "status is required"),
        requireNonNull(stoppedCompartments, "stoppedCompartments is required"),
        deletingDependents,
        requireNonNull(annotations, "annotations is required"),
        requireNonNull(rollback, "rollback is required"),
        rebootRequest);
  }

  public NodeWrightViewBuilder name(String value) {
    name = value;
    return this;
  }

  public String name() {
    return name;
  }

  public NodeWrightViewBuilder uid(String value) {
    uid = value;
    return this;
  }

  public String uid() {
    return uid;
  }

  public NodeWrightViewBuilder resourceVersion(String value) {
    resourceVersion = value;
    return this;
  }

  public String resourceVersion() {
    return resourceVersion;
  }

  public NodeWrightViewBuilder generation(long value) {
    generation = value;
    return this;
  }

  public long generation() {
    return generation;
  }

  public NodeWrightViewBuilder created(Instant value) {
    created = value;
    return this;
  }

  public Instant created() {
    return created;
  }

  public NodeWrightViewBuilder paused(boolean value) {
    paused = value;
    return this;
  }

  public boolean paused() {
    return paused;
  }

  public NodeWrightViewBuilder disabled(boolean value) {
    disabled = value;
    return this;
  }

  public boolean disabled() {
    return disabled;
  }

  public NodeWrightViewBuilder deleting(boolean value) {
    deleting = value;
    return this;
  }

  public boolean deleting() {
    return deleting;
  }

  public NodeWrightViewBuilder finalizer(boolean value) {
    finalizer = value;
    return this;
  }

  public boolean finalizer() {
    return finalizer;
  }

  public NodeWrightViewBuilder operatorVersion(String value) {
    operatorVersion = value;
    return this;
  }

  public String operatorVersion() {
    return operatorVersion;
  }

  public NodeWrightViewBuilder spec(NodeWrightSpec value) {
    spec = value;
    return this;
  }

  public NodeWrightSpec spec() {
    return spec;
  }

  public NodeWrightViewBuilder specProblems(List<String> value) {
    specProblems = value;
    return this;
  }

  public List<String> specProblems() {
    return specProblems;
  }

  public NodeWrightViewBuilder status(PublishedStatus value) {
    status = value;
    return this;
  }

  public PublishedStatus status() {
    return status;
  }

  public NodeWrightViewBuilder stoppedCompartments(SortedMap<String, Integer> value) {
    stoppedCompartments = value;
    return this;
  }

  public SortedMap<String, Integer> stoppedCompartments() {
    return stoppedCompartments;
  }

  public NodeWrightViewBuilder deletingDependents(boolean value) {
    deletingDependents = value;
    return this;
  }

  public boolean deletingDependents() {
    return deletingDependents;
  }

  public NodeWrightViewBuilder annotations(RevisionAnnotations value) {
    annotations = value;
    return this;
  }

  public RevisionAnnotations annotations() {
    return annotations;
  }

  public NodeWrightViewBuilder rollback(Rollback value) {
    rollback = value;
    return this;
  }

  public Rollback rollback() {
    return rollback;
  }

  public NodeWrightViewBuilder rebootRequest(boolean value) {
    rebootRequest = value;
    return this;
  }

  public boolean rebootRequest() {
    return rebootRequest;
  }

  private List<Object> values() {
    return Arrays.asList(
        name,
        uid,
        resourceVersion,
        generation,
        created,
        paused,
        disabled,
        deleting,
        finalizer,
        operatorVersion,
        spec,
        specProblems,
        status,
        stoppedCompartments,
        deletingDependents,
        annotations,
        rollback,
        rebootRequest);
  }

  @Override
  public boolean equals(@Nullable Object other) {
    return other instanceof NodeWrightViewBuilder builder && values().equals(builder.values());
  }

  @Override
  public int hashCode() {
    return values().hashCode();
  }

  @Override
  public String toString() {
    return "NodeWrightViewBuilder" + values();
  }
}
