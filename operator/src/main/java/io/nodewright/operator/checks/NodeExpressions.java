package io.nodewright.operator.checks;

import dev.cel.bundle.Cel;
import dev.cel.bundle.CelFactory;
import dev.cel.common.CelException;
import dev.cel.common.CelOptions;
import dev.cel.common.ast.CelExpr;
import dev.cel.common.types.MapType;
import dev.cel.common.types.SimpleType;
import dev.cel.common.values.CelByteString;
import dev.cel.parser.CelStandardMacro;
import dev.cel.runtime.CelEvaluationListener;
import dev.cel.runtime.CelRuntime;
import io.fabric8.kubernetes.api.model.Node;
import java.util.Collection;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import tools.jackson.databind.DeserializationFeature;
import tools.jackson.databind.json.JsonMapper;

/// Compiles and evaluates CEL expressions over a Node. CEL is loaded on first use of this class.
public final class NodeExpressions {
  private static final int MAX_COST = 1_000_000;
  private static final JsonMapper JSON =
      JsonMapper.builder().enable(DeserializationFeature.USE_LONG_FOR_INTS).build();

  private static final Cel CEL =
      CelFactory.plannerCelBuilder()
          .setOptions(
              CelOptions.current()
                  .comprehensionMaxIterations(10_000)
                  .maxRegexProgramSize(1_000)
                  .maxParseRecursionDepth(32)
                  .enableHeterogeneousNumericComparisons(true)
                  .build())
          .setStandardMacros(CelStandardMacro.STANDARD_MACROS)
          .addVar("node", MapType.create(SimpleType.STRING, SimpleType.DYN))
          .setResultType(SimpleType.BOOL)
          .build();

  private static final int MAX_CACHED = 256;
  private static final Map<String, CelRuntime.Program> PROGRAMS = new ConcurrentHashMap<>();

  private NodeExpressions() {}

  /// Why the expression does not compile; empty if it does.
  public static Optional<String> validate(String expression) {
    try {
      compile(expression);
      return Optional.empty();
    } catch (CelException e) {
      return Optional.of("invalid CEL expression: " + firstLine(e));
    }
  }

  /// Why the expression is not true of the node; empty if it is.
  static Optional<String> evaluate(String expression, Node node) {
    Cost cost = new Cost();
    try {
      Object result =
          compile(expression)
              .trace(Map.of("node", JSON.readValue(JSON.writeValueAsBytes(node), Map.class)), cost);
      if (result instanceof Boolean passed) {
        return passed ? Optional.empty() : Optional.of("the expression is false");
      }
      return Optional.of("the result is not a boolean");
    } catch (CelException | IllegalStateException e) {
      return Optional.of(firstLine(e));
    }
  }

  private static CelRuntime.Program compile(String expression) throws CelException {
    CelRuntime.Program program = PROGRAMS.get(expression);
    if (program == null) {
      var parsed = CEL.parse(expression).getAst();
      // The checked tree is not run: it binds int(dynamicMap['key']) to the wrong overload.
      var _ = CEL.check(parsed).getAst();
      program = CEL.createProgram(parsed);
      if (PROGRAMS.size() >= MAX_CACHED) {
        PROGRAMS.clear();
      }
      PROGRAMS.put(expression, program);
    }
    return program;
  }

  private static String firstLine(Exception e) {
    return String.valueOf(e.getMessage())
        .lines()
        .findFirst()
        .orElse("")
        .replace("ERROR: ", "")
        .replace("<input>:", "");
  }

  /// Charges for the size of each computed value. CEL's iteration limit alone would let a short
  /// expression double a string until the heap is full.
  private static final class Cost implements CelEvaluationListener {
    private long total;

    @Override
    public void callback(CelExpr expression, Object value) {
      switch (expression.getKind()) {
        case IDENT, SELECT -> {}
        default -> charge(value);
      }
    }

    private void charge(Object value) {
      switch (value) {
        case String text -> total += text.length();
        case CelByteString bytes -> total += bytes.size();
        case Collection<?> items -> items.forEach(this::charge);
        case Map<?, ?> map -> map.values().forEach(this::charge);
        default -> {}
      }
      if (++total > MAX_COST) {
        throw new IllegalStateException("the expression exceeds the cost limit of " + MAX_COST);
      }
    }
  }
}
