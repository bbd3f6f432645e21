package io.nodewright.controller.action;

import io.nodewright.engine.action.Action;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/// Records the actions that it is asked to perform and returns scripted outcomes. Outcomes are used
/// in order and the last one repeats. An action without a script succeeds.
final class FakeActionExecutor implements ActionExecutor {

  /// A scripted outcome, which may throw or block.
  interface ScriptedOutcome {
    Outcome get();
  }

  private final List<String> calls = new ArrayList<>();
  private final Map<String, Deque<ScriptedOutcome>> answers = new HashMap<>();
  private final Map<String, Deque<ScriptedOutcome>> rereads = new HashMap<>();

  synchronized void answers(String name, ScriptedOutcome... inOrder) {
    answers.put(name, new ArrayDeque<>(List.of(inOrder)));
  }

  synchronized void rereadsOf(String name, ScriptedOutcome... inOrder) {
    rereads.put(name, new ArrayDeque<>(List.of(inOrder)));
  }

  synchronized List<String> calls() {
    return List.copyOf(calls);
  }

  @Override
  public Outcome perform(Action action, SequenceContext context) {
    return next(answers, name(action), name(action)).get();
  }

  @Override
  public void reread(Action action) {
    next(rereads, name(action), "read " + name(action)).get();
  }

  @Override
  public boolean sendsAtOnce(Action action) {
    return true;
  }

  private synchronized ScriptedOutcome next(
      Map<String, Deque<ScriptedOutcome>> from, String name, String line) {
    calls.add(line);
    Deque<ScriptedOutcome> left = from.getOrDefault(name, new ArrayDeque<>());
    if (left.size() > 1) {
      return left.removeFirst();
    }
    return left.isEmpty() ? () -> Outcome.DONE : left.getFirst();
  }

  private static String name(Action action) {
    if (action instanceof Action.PruneAttempt prune) {
      return prune.pod();
    }
    throw new IllegalArgumentException("only TestActions are known: " + action);
  }
}
