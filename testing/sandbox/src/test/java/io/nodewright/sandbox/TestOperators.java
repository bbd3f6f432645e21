package io.nodewright.sandbox;

import io.nodewright.sandbox.process.Await;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.stream.Collectors;

/// Applies two rules to every test that starts an operator, without any code in the test:
///
/// - A timeout of [Await] prints the [TimeoutDiagnostics] of each open sandbox with an operator.
/// - Closing a sandbox fails if one of its operators has corrected its cache.
public final class TestOperators implements OperatorListener {

  private static final Map<Sandbox, List<OperatorProcess>> OPEN = new ConcurrentHashMap<>();
  private static final Set<Path> LOGS_WITH_ALLOWED_CORRECTIONS = ConcurrentHashMap.newKeySet();

  /// Lets `operator` correct its cache. Only for a test that can keep one of the operator's watches
  /// silent for a minute.
  public static void allowCacheCorrections(OperatorProcess operator) {
    LOGS_WITH_ALLOWED_CORRECTIONS.add(operator.log());
  }

  /// The cache corrections that `operator` has logged so far.
  public static List<String> cacheCorrections(OperatorProcess operator) {
    try {
      // Not readString, which rejects a log that ends in the middle of a character.
      return CacheCorrectionLog.lines(
          new String(Files.readAllBytes(operator.log()), StandardCharsets.UTF_8));
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  /// The diagnostics of each open sandbox with an operator, for a wait that does not use [Await].
  public static String diagnostics() {
    return OPEN.entrySet().stream()
        .map(open -> new TimeoutDiagnostics(open.getKey().client(), open.getValue()).describe())
        .collect(Collectors.joining());
  }

  @Override
  public void started(Sandbox sandbox, OperatorProcess operator) {
    OPEN.computeIfAbsent(sandbox, _ -> new CopyOnWriteArrayList<>()).add(operator);
    Await.explainTimeoutsWith(TestOperators::diagnostics);
  }

  @Override
  public void closed(Sandbox sandbox) {
    List<OperatorProcess> operators = OPEN.remove(sandbox);
    if (operators == null) {
      return;
    }
    List<String> corrections =
        operators.stream()
            .filter(operator -> !LOGS_WITH_ALLOWED_CORRECTIONS.contains(operator.log()))
            .flatMap(
                operator ->
                    cacheCorrections(operator).stream().map(line -> operator.log() + ": " + line))
            .distinct()
            .toList();
    if (!corrections.isEmpty()) {
      throw new AssertionError(
          """
          an operator's cache differed from the API server; fix the cache, or call \
          TestOperators.allowCacheCorrections if this test silences a watch for a minute:
          """
              + String.join("\n", corrections));
    }
  }
}
