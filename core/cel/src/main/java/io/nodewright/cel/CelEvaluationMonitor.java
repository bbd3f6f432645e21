package io.nodewright.cel;

import dev.cel.common.CelAbstractSyntaxTree;
import dev.cel.common.ast.CelConstant;
import dev.cel.common.ast.CelExpr;
import dev.cel.common.ast.CelExpr.CelCall;
import dev.cel.common.ast.CelExpr.CelComprehension;
import dev.cel.common.ast.CelExpr.ExprKind.Kind;
import dev.cel.common.navigation.CelNavigableAst;
import dev.cel.common.navigation.CelNavigableExpr;
import dev.cel.runtime.CelEvaluationListener;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// Observes one CEL evaluation. It enforces the cost limit, rejects comparisons of different types
/// that the type check missed, and records the element at which `all` or `exists` stopped.
final class CelEvaluationMonitor implements CelEvaluationListener {

  /// The calls and loops to intercept, keyed by expression ID. CEL has no hook before a call, so a
  /// call is intercepted when its last operand has been evaluated.
  record InterceptionPoints(
      Map<Long, CelCall> callsByLastOperand, Map<Long, CelComprehension> loopsByStep) {
    static InterceptionPoints of(CelAbstractSyntaxTree tree) {
      Map<Long, CelCall> calls = new HashMap<>();
      Map<Long, CelComprehension> loops = new HashMap<>();
      for (CelExpr expr :
          CelNavigableAst.fromAst(tree).getRoot().allNodes().map(CelNavigableExpr::expr).toList()) {
        if (expr.getKind() == Kind.CALL) {
          operands(expr.call())
              .reduce((_, next) -> next)
              .ifPresent(last -> calls.put(last.id(), expr.call()));
        } else if (expr.getKind() == Kind.COMPREHENSION) {
          loops.put(expr.comprehension().loopStep().id(), expr.comprehension());
        }
      }
      return new InterceptionPoints(Map.copyOf(calls), Map.copyOf(loops));
    }
  }

  static final class EvaluationAbortedException extends RuntimeException {
    private static final long serialVersionUID = 1;

    private EvaluationAbortedException(String reason) {
      super(reason, null, false, false);
    }
  }

  private final InterceptionPoints plan;
  private final NodeFieldReadTracker reads;
  private final Map<Long, Object> results = new HashMap<>();
  private final Map<String, Object> variables = new HashMap<>();

  /// The latest values of each loop's variables, keyed by the expression ID of the loop's body.
  private final Map<Long, Map<String, Object>> iterations = new HashMap<>();

  private long cost;
  private String stopReason = "";
  private String mismatch = "";

  CelEvaluationMonitor(InterceptionPoints plan, NodeFieldReadTracker reads) {
    this.plan = plan;
    this.reads = reads;
  }

  @Override
  public void callback(CelExpr expr, Object value) {
    throwIfStopped();
    results.put(expr.id(), value);
    charge(EvaluationCost.ofResult(expr, value));
    if (expr.getKind() == Kind.IDENT) {
      variables.put(expr.ident().name(), value);
    } else if (expr.getKind() == Kind.COMPREHENSION) {
      afterLoop(expr.comprehension(), value);
    }
    CelComprehension loop = plan.loopsByStep().get(expr.id());
    if (loop != null) {
      afterIteration(loop);
    }
    CelCall call = plan.callsByLastOperand().get(expr.id());
    if (call != null) {
      beforeCall(call);
    }
  }

  /// Throws if the cost limit was exceeded. Called at every step, because CEL's `||` and `&&` can
  /// swallow an earlier exception.
  void throwIfStopped() {
    if (!stopReason.isEmpty()) {
      throw new EvaluationAbortedException(stopReason);
    }
  }

  Optional<String> stopReason() {
    return Stream.of(stopReason, mismatch).filter(reason -> !reason.isEmpty()).findFirst();
  }

  private void beforeCall(CelCall call) {
    // Skip operands that were never evaluated, such as the namespace `sets` in sets.contains().
    List<Object> operands =
        operands(call).map(operand -> results.get(operand.id())).filter(Objects::nonNull).toList();
    charge(EvaluationCost.ofCall(call.function(), operands));
    if (operands.size() == 2
        && (call.function().equals("_==_") || call.function().equals("_!=_"))) {
      requireSameType(operands.get(0), operands.get(1));
      requireSameType(operands.get(1), operands.get(0));
    }
    if (call.function().equals("@in")
        && operands.size() == 2
        && operands.get(1) instanceof List<?> items
        && !items.contains(operands.get(0))) {
      items.forEach(item -> requireSameType(operands.get(0), item));
    }
  }

  /// Rejects comparisons such as `"0" != 0`, which the type check misses if an operand uses `dyn()`
  /// or a computed field name.
  private void requireSameType(Object left, Object right) {
    if (!(left instanceof String text)) {
      return;
    }
    if (right instanceof Number && QuantityFunctions.parse(text).isPresent()) {
      mismatch("cannot compare the string " + NodeFieldReadTracker.quote(text) + " with a number");
    }
    if (right instanceof Boolean
        && Stream.of("true", "false", "unknown").anyMatch(text::equalsIgnoreCase)) {
      mismatch("cannot compare the string " + NodeFieldReadTracker.quote(text) + " with a boolean");
    }
  }

  private void afterIteration(CelComprehension loop) {
    Map<String, Object> used = new HashMap<>();
    for (String name : List.of(loop.iterVar(), loop.iterVar2())) {
      Optional.ofNullable(variables.remove(name)).ifPresent(value -> used.put(name, value));
    }
    iterations.put(loop.loopStep().id(), used);
  }

  /// Records the element at which `all` or `exists` stopped early, for the failure message.
  private void afterLoop(CelComprehension loop, Object result) {
    Map<String, Object> used = iterations.remove(loop.loopStep().id());
    CelExpr initial = loop.accuInit();
    if (used == null
        || initial.getKind() != Kind.CONSTANT
        || initial.constant().getKind() != CelConstant.Kind.BOOLEAN_VALUE
        || result.equals(initial.constant().booleanValue())) {
      return;
    }
    @Nullable Object key = used.get(loop.iterVar());
    @Nullable Object value = used.get(loop.iterVar2());
    if (value != null
        && results.get(loop.iterRange().id()) instanceof NodeFieldReadTracker.TrackedMap map) {
      map.noteEntry(key, value);
    } else {
      reads.noteVariable(loop.iterVar2(), value);
      reads.noteVariable(loop.iterVar(), key);
    }
  }

  private void charge(long price) {
    cost += price;
    if (cost > EvaluationCost.LIMIT) {
      stop("the expression exceeds the cost limit of " + EvaluationCost.LIMIT);
    }
  }

  /// Throws a type error, which `||` and `&&` may ignore if their other operand decides the result.
  private void mismatch(String reason) {
    mismatch = reason;
    throw new EvaluationAbortedException(reason);
  }

  private void stop(String reason) {
    stopReason = reason;
    throw new EvaluationAbortedException(reason);
  }

  private static Stream<CelExpr> operands(CelCall call) {
    return Stream.concat(call.target().stream(), call.args().stream());
  }
}
