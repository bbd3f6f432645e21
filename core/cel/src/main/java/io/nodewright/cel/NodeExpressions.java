package io.nodewright.cel;

import dev.cel.common.CelAbstractSyntaxTree;
import dev.cel.common.CelErrorCode;
import dev.cel.common.CelException;
import dev.cel.runtime.CelRuntime;
import io.fabric8.kubernetes.api.model.Node;
import io.nodewright.api.internal.Utf8;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;

/// Compiles and evaluates CEL expressions over a Node. CEL is loaded on first use of this class.
public final class NodeExpressions {
  /// Length limit of a CEL error, so that a failure message has room for the Node's field values.
  private static final int MAX_ERROR = 150;

  /// Length limit of a failure, which is stored for each node.
  private static final int MAX_FAILURE = 256;

  private static final int MAX_CACHED = 256;
  private static final Map<String, Compilation> COMPILED = new ConcurrentHashMap<>();

  private sealed interface Compilation {}

  /// @param typeError why the type check failed, though the expression can run; empty if it passed
  private record Valid(
      CelRuntime.Program program,
      CelEvaluationMonitor.InterceptionPoints plan,
      String typeError,
      boolean misspelled)
      implements Compilation {}

  private record Invalid(String problem) implements Compilation {}

  private NodeExpressions() {}

  /// Why the webhook should reject a new expression; empty if it is valid.
  public static Optional<String> validate(String expression) {
    return switch (compilation(expression)) {
      case Valid valid -> Optional.of(valid.typeError()).filter(error -> !error.isEmpty());
      case Invalid(var problem) -> Optional.of(problem);
    };
  }

  /// Whether an expression that [#validate] rejects may still be correct: it compiles without type
  /// checking, and misspells no field.
  public static boolean mayWorkUntyped(String expression) {
    return compilation(expression) instanceof Valid valid && !valid.misspelled();
  }

  /// Why a stored expression cannot run; empty if it can.
  public static Optional<String> validateStored(String expression) {
    return compilation(expression) instanceof Invalid(var problem)
        ? Optional.of(problem)
        : Optional.empty();
  }

  /// Why the expression fails on the node, including the values that it read; empty if it passes.
  public static Optional<String> evaluate(String expression, Node node) {
    return switch (compilation(expression)) {
      case Valid valid -> run(valid, node).map(text -> Utf8.shorten(text, MAX_FAILURE));
      case Invalid(var problem) -> Optional.of(Utf8.shorten(problem, MAX_FAILURE));
    };
  }

  private static Compilation compilation(String expression) {
    if (COMPILED.size() >= MAX_CACHED && !COMPILED.containsKey(expression)) {
      COMPILED.clear();
    }
    return COMPILED.computeIfAbsent(expression, NodeExpressions::compile);
  }

  private static Compilation compile(String expression) {
    try {
      CelAbstractSyntaxTree parsed = NodeCelEnvironment.CEL.parse(expression).getAst();
      try {
        // Run the parsed tree, not the type-checked one. The latter was rewritten to treat a Node
        // as a struct, whereas at run time a Node is a map.
        return program(ListFunctions.bindSearches(parsed, TypeCheck.run(parsed)), "", false);
      } catch (CelException e) {
        if (!TypeCheck.passesUntyped(parsed)) {
          throw e;
        }
        return program(parsed, problem(e), TypeCheck.isMisspelling(e));
      }
    } catch (CelException e) {
      return new Invalid(problem(e));
    }
  }

  private static Valid program(CelAbstractSyntaxTree tree, String typeError, boolean misspelled)
      throws CelException {
    return new Valid(
        NodeCelEnvironment.CEL.createProgram(tree),
        CelEvaluationMonitor.InterceptionPoints.of(tree),
        typeError,
        misspelled);
  }

  private static String problem(CelException e) {
    return "invalid CEL expression: " + firstLine(e);
  }

  private static Optional<String> run(Valid expression, Node node) {
    NodeFieldReadTracker reads = new NodeFieldReadTracker();
    CelEvaluationMonitor trace = new CelEvaluationMonitor(expression.plan(), reads);
    try {
      Object result = expression.program().trace(Map.of("node", reads.track(node)), trace);
      trace.throwIfStopped();
      if (!(result instanceof Boolean passed)) {
        return Optional.of(failure("the result is not a boolean", reads));
      }
      return passed
          ? Optional.empty()
          : Optional.of(reads.describe().orElse("the expression is false"));
    } catch (CelException | CelEvaluationMonitor.EvaluationAbortedException e) {
      return Optional.of(
          trace.stopReason().map(why -> failure(why, reads)).orElseGet(() -> explain(e, reads)));
    }
  }

  private static String explain(Exception error, NodeFieldReadTracker reads) {
    String text = firstLine(error).replaceFirst("^evaluation error( at \\d+)?: ", "");
    CelErrorCode code =
        error instanceof CelException cel ? cel.getErrorCode() : CelErrorCode.INTERNAL_ERROR;
    if (code == CelErrorCode.ATTRIBUTE_NOT_FOUND) {
      return reads.anyMissing()
          ? reads.describe().orElse(text)
          : failure("no such key: " + text, reads);
    }
    return failure(
        text.startsWith("For input string")
            ? text.replace("For input string", "not a plain number")
                + " (use quantity() for a value with a suffix)"
            : text,
        reads);
  }

  private static String failure(String error, NodeFieldReadTracker reads) {
    return Utf8.shorten(error, MAX_ERROR) + reads.describe().map(read -> "; " + read).orElse("");
  }

  private static String firstLine(Exception e) {
    return String.valueOf(e.getMessage())
        .lines()
        .findFirst()
        .orElse("")
        .replace("ERROR: ", "")
        .replace("<input>:", "");
  }
}
