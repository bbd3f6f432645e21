package io.nodewright.engine.revision;

import java.time.Instant;
import java.util.Map;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// Builds a [RevisionState]. It is not generated, because a generated builder changes the signature
/// of its static factory with each new component, and released programs call that.
public class RevisionStateBuilder {

  private int sequence;
  private Instant started;
  private Instant ended;
  private RevisionState.Result result;
  private int nodes;
  private int failedNodes;
  private int completed;
  private int baseline;
  private String approved;
  private String cause;
  private AttemptLog attempts;
  private RolloutSelector selector;
  private String refusal;
  private long refusalGeneration;

  private RevisionStateBuilder(RevisionState from) {
    sequence = from.sequence();
    started = from.started();
    ended = from.ended();
    result = from.result();
    nodes = from.nodes();
    failedNodes = from.failedNodes();
    completed = from.completed();
    baseline = from.baseline();
    approved = from.approved();
    cause = from.cause();
    attempts = from.attempts();
    selector = from.selector();
    refusal = from.refusal();
    refusalGeneration = from.refusalGeneration();
  }

  public static RevisionStateBuilder builder() {
    return builder(RevisionState.NONE);
  }

  public static RevisionStateBuilder builder(RevisionState from) {
    return new RevisionStateBuilder(from);
  }

  /// A state without open attempts.
  @SuppressWarnings("IdentifierName") // the name is public API
  public static RevisionState RevisionState(
      int sequence,
      Instant started,
      Instant ended,
      RevisionState.Result result,
      int nodes,
      int failedNodes,
      int completed,
      int baseline,
      String approved,
      String cause) {
    return new RevisionState(
        sequence, started, ended, result, nodes, failedNodes, completed, baseline, approved, cause);
  }

  /// The names and values of the components.
  public static Stream<Map.Entry<String, Object>> stream(RevisionState state) {
    return Stream.of(
        Map.entry("sequence", state.sequence()),
        Map.entry("started", state.started()),
        Map.entry("ended", state.ended()),
        Map.entry("result", state.result()),
        Map.entry("nodes", state.nodes()),
        Map.entry("failedNodes", state.failedNodes()),
        Map.entry("completed", state.completed()),
        Map.entry("baseline", state.baseline()),
        Map.entry("approved", state.approved()),
        Map.entry("cause", state.cause()),
        Map.entry("attempts", state.attempts()),
        Map.entry("selector", state.selector()),
        Map.entry("refusal", state.refusal()),
        Map.entry("refusalGeneration", state.refusalGeneration()));
  }

  public RevisionState build() {
    return new RevisionState(
        sequence,
        started,
        ended,
        result,
        nodes,
        failedNodes,
        completed,
        baseline,
        approved,
        cause,
        attempts,
        selector,
        refusal,
        refusalGeneration);
  }

  public RevisionStateBuilder sequence(int value) {
    sequence = value;
    return this;
  }

  public int sequence() {
    return sequence;
  }

  public RevisionStateBuilder started(Instant value) {
    started = value;
    return this;
  }

  public Instant started() {
    return started;
  }

  public RevisionStateBuilder ended(Instant value) {
    ended = value;
    return this;
  }

  public Instant ended() {
    return ended;
  }

  public RevisionStateBuilder result(RevisionState.Result value) {
    result = value;
    return this;
  }

  public RevisionState.Result result() {
    return result;
  }

  public RevisionStateBuilder nodes(int value) {
    nodes = value;
    return this;
  }

  public int nodes() {
    return nodes;
  }

  public RevisionStateBuilder failedNodes(int value) {
    failedNodes = value;
    return this;
  }

  public int failedNodes() {
    return failedNodes;
  }

  public RevisionStateBuilder completed(int value) {
    completed = value;
    return this;
  }

  public int completed() {
    return completed;
  }

  public RevisionStateBuilder baseline(int value) {
    baseline = value;
    return this;
  }

  public int baseline() {
    return baseline;
  }

  public RevisionStateBuilder approved(String value) {
    approved = value;
    return this;
  }

  public String approved() {
    return approved;
  }

  public RevisionStateBuilder cause(String value) {
    cause = value;
    return this;
  }

  public String cause() {
    return cause;
  }

  public RevisionStateBuilder attempts(AttemptLog value) {
    attempts = value;
    return this;
  }

  public AttemptLog attempts() {
    return attempts;
  }

  public RevisionStateBuilder selector(RolloutSelector value) {
    selector = value;
    return this;
  }

  public RolloutSelector selector() {
    return selector;
  }

  public RevisionStateBuilder refusal(String value) {
    refusal = value;
    return this;
  }

  public String refusal() {
    return refusal;
  }

  public RevisionStateBuilder refusalGeneration(long value) {
    refusalGeneration = value;
    return this;
  }

  public long refusalGeneration() {
    return refusalGeneration;
  }

  @Override
  public boolean equals(@Nullable Object other) {
    return other instanceof RevisionStateBuilder builder && build().equals(builder.build());
  }

  @Override
  public int hashCode() {
    return build().hashCode();
  }

  @Override
  public String toString() {
    return build().toString();
  }
}
