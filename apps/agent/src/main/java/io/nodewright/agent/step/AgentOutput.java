package io.nodewright.agent.step;

import io.nodewright.agent.config.Step;
import io.nodewright.agent.process.OutputSink;
import io.nodewright.agent.record.StepLog;
import io.nodewright.masking.Fragments;
import java.io.IOException;
import java.io.OutputStream;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/// Forwards a child's stdout and stderr to the agent's own and to a log, with secrets masked. Keeps
/// their last lines for messages.
public final class AgentOutput implements OutputSink {
  /// Set to `false`, in the resource's or the step's `env`, to keep output out of messages.
  private static final String QUOTE = "NODEWRIGHT_QUOTE_OUTPUT";

  private final StepContext context;
  private final StepLog log;
  private final SecretMask stdoutMask;
  private final SecretMask stderrMask;
  private final OutputTail unmaskedStdout = new OutputTail();
  private final OutputTail errors = new OutputTail();
  private final OutputTail both = new OutputTail();
  private final ReportedValues values = new ReportedValues(both);

  public AgentOutput(StepContext context, StepLog log) {
    this.context = context;
    this.log = log;
    Fragments secrets = SecretMask.secretsIn(context.ownEnvironment());
    this.stdoutMask = new SecretMask(secrets, this::forwardOutput);
    this.stderrMask = new SecretMask(secrets, this::forwardError);
  }

  @Override
  public void stdout(byte[] bytes, int count) throws IOException {
    unmaskedStdout.append(bytes, count);
    stdoutMask.write(bytes, count);
  }

  @Override
  public void stderr(byte[] bytes, int count) throws IOException {
    stderrMask.write(bytes, count);
  }

  /// Forwards the output that each [SecretMask] still buffers. Call once the child has exited.
  void finish() throws IOException {
    stdoutMask.finish();
    values.finish();
    stderrMask.finish();
  }

  private void forwardOutput(byte[] masked, int count) throws IOException {
    values.append(masked, count);
    forward(context.stdout(), masked, count);
  }

  private void forwardError(byte[] masked, int count) throws IOException {
    errors.append(masked, count);
    both.append(masked, count);
    forward(context.stderr(), masked, count);
  }

  private void forward(OutputStream stream, byte[] masked, int count) throws IOException {
    log.write(masked, count);
    stream.write(masked, 0, count);
    stream.flush();
  }

  /// The last line of stdout, which is an inspection's result. It is unmasked, because masking
  /// could corrupt that result, so never print it.
  String lastStdoutLine() {
    List<String> lines = unmaskedStdout.lines();
    return lines.isEmpty() ? "" : lines.getLast();
  }

  /// The last lines of both streams, unless [#QUOTE] is `false`. The reported values precede them.
  List<String> lastLines(Step step) {
    List<String> lines = new ArrayList<>(values.lines());
    lines.addAll(quotable(step) ? both.lines() : List.of());
    return lines;
  }

  /// The last line of stderr, or else of stdout; empty if [#QUOTE] is `false`.
  Optional<String> errorLine(Step step) {
    return quotable(step) ? lastMessage(errors).or(() -> lastMessage(both)) : Optional.empty();
  }

  /// Skips the trace of `set -x`, whose last line is usually just the `exit`.
  private static Optional<String> lastMessage(OutputTail tail) {
    return tail.lines().reversed().stream().filter(line -> !line.matches("[+]+ .*")).findFirst();
  }

  private boolean quotable(Step step) {
    return allowsQuotes(context.ownEnvironment()) && allowsQuotes(step.env());
  }

  private static boolean allowsQuotes(Map<String, String> environment) {
    return Boolean.parseBoolean(environment.getOrDefault(QUOTE, "true"));
  }
}
