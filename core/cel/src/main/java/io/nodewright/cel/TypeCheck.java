package io.nodewright.cel;

import dev.cel.common.CelAbstractSyntaxTree;
import dev.cel.common.CelException;
import dev.cel.common.CelIssue;
import dev.cel.common.CelOptions;
import dev.cel.common.CelSource;
import dev.cel.common.CelValidationResult;
import dev.cel.common.ast.CelConstant;
import dev.cel.common.ast.CelExpr;
import dev.cel.common.ast.CelExpr.CelCall;
import dev.cel.common.ast.CelExpr.ExprKind.Kind;
import dev.cel.common.navigation.CelNavigableAst;
import dev.cel.common.navigation.CelNavigableExpr;
import dev.cel.common.types.CelKind;
import dev.cel.common.types.CelType;
import dev.cel.common.types.CelTypes;
import dev.cel.common.types.ListType;
import dev.cel.common.types.MapType;
import dev.cel.common.types.SimpleType;
import dev.cel.common.types.StructType;
import dev.cel.compiler.CelCompilerFactory;
import java.util.EnumSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.IntStream;

/// Rejects an expression that misspells a field, compares values that can never be equal, or passes
/// a malformed literal to a parser.
final class TypeCheck {
  private static final Set<CelKind> NUMBERS = EnumSet.of(CelKind.INT, CelKind.UINT, CelKind.DOUBLE);
  private static final Set<CelKind> MATCH_ANYTHING =
      EnumSet.of(CelKind.DYN, CelKind.TYPE_PARAM, CelKind.NULL_TYPE);

  private static final class TypeCheckException extends CelException {
    private static final long serialVersionUID = 1;
    private final boolean misspelling;

    TypeCheckException(String message) {
      this(message, false);
    }

    TypeCheckException(String message, boolean misspelling) {
      super(message);
      this.misspelling = misspelling;
    }
  }

  private TypeCheck() {}

  /// Returns the tree with its types.
  ///
  /// @throws CelException with the position of the first problem and what to write instead
  static CelAbstractSyntaxTree run(CelAbstractSyntaxTree parsed) throws CelException {
    CelValidationResult result = NodeCelEnvironment.CEL.check(TypeCheckRewriter.of(parsed));
    if (result.hasError()) {
      CelIssue issue = result.getErrors().getFirst();
      throw new TypeCheckException(
          position(parsed.getSource(), issue.getExprId())
              + TypeErrorSuggestions.explain(issue.getMessage()),
          TypeErrorSuggestions.isMisspelling(issue.getMessage()));
    }
    CelAbstractSyntaxTree checked = result.getAst();
    for (CelExpr expr :
        CelNavigableAst.fromAst(checked)
            .getRoot()
            .allNodes()
            .map(CelNavigableExpr::expr)
            .toList()) {
      try {
        if (expr.getKind() == Kind.CALL) {
          checkCall(expr.call(), checked);
        }
      } catch (CelException e) {
        throw new TypeCheckException(
            position(parsed.getSource(), expr.id()) + e.getMessage(), isMisspelling(e));
      }
    }
    return checked;
  }

  /// Whether the error is about a likely typo in a field name.
  static boolean isMisspelling(CelException error) {
    return error instanceof TypeCheckException mistake && mistake.misspelling;
  }

  /// Whether the expression compiles with `node` as an untyped map. Earlier releases required no
  /// more, so stored policies may have expressions that pass only this check. They must still run;
  /// [CelEvaluationMonitor] catches their type mismatches at run time.
  static boolean passesUntyped(CelAbstractSyntaxTree parsed) {
    for (CelExpr expr :
        CelNavigableAst.fromAst(parsed).getRoot().allNodes().map(CelNavigableExpr::expr).toList()) {
      if (expr.getKind() == Kind.CALL
          && expr.call().function().equals("matches")
          && !expr.call().args().isEmpty()) {
        try {
          RegexFunctions.requireExpandable(stringLiteral(expr.call().args().getLast()).orElse(""));
        } catch (CelException _) {
          return false;
        }
      }
    }
    return !CelCompilerFactory.standardCelCompilerBuilder()
        .setOptions(CelOptions.current().enableHeterogeneousNumericComparisons(true).build())
        .addVar("node", MapType.create(SimpleType.STRING, SimpleType.DYN))
        .setResultType(SimpleType.BOOL)
        .build()
        .check(parsed)
        .hasError();
  }

  private static void checkCall(CelCall call, CelAbstractSyntaxTree checked) throws CelException {
    List<CelType> types =
        call.args().stream().map(arg -> checked.getType(arg.id()).orElse(SimpleType.DYN)).toList();
    Optional<String> literal = call.args().stream().findFirst().flatMap(TypeCheck::stringLiteral);
    if (call.function().equals(TypeCheckRewriter.EQUALITY)) {
      requireComparable(types.get(0), types.get(1));
    } else if (call.function().equals(TypeCheckRewriter.MEMBERSHIP)) {
      requireComparable(types.get(0), memberType(types.get(1)));
      CelType container =
          NodeCelEnvironment.TYPES.findType(types.get(1).name()).orElse(types.get(1));
      if (literal.isPresent() && container instanceof StructType object) {
        requireNoTypo(literal.get(), object);
      }
    } else if (call.function().equals("matches")) {
      // Check the size now: CEL compiles a literal pattern before the cost limit applies.
      RegexFunctions.requireExpandable(stringLiteral(call.args().getLast()).orElse(""));
    } else if (literal.isPresent()) {
      checkLiteral(call, literal.get());
    }
  }

  /// Rejects a malformed literal now, or it would fail only after a node had been disrupted.
  private static void checkLiteral(CelCall call, String text) throws CelException {
    switch (call.function()) {
      case "quantity" -> QuantityFunctions.quantity(text);
      case "semver" ->
          SemverFunctions.semver(call.args().size() == 1 ? text : SemverFunctions.normalize(text));
      case "find", "findAll" -> RegexFunctions.compile(text);
      default -> {}
    }
  }

  /// Rejects `'name' in object` if the name looks like a typo of a known field. Other unknown names
  /// are allowed, because a Node may have fields that the model lacks.
  private static void requireNoTypo(String name, StructType object) throws CelException {
    if (!object.fieldNames().contains(name)
        && object.fieldNames().stream()
            .anyMatch(field -> TypeErrorSuggestions.isTypoOf(name, field))) {
      throw new TypeCheckException(TypeErrorSuggestions.undefinedField(name), true);
    }
  }

  private static CelType memberType(CelType container) throws CelException {
    return switch (container) {
      case ListType list -> list.elemType();
      case MapType map -> map.keyType();
      case CelType other when other.kind() == CelKind.STRUCT -> SimpleType.STRING;
      case CelType other when other.kind() == CelKind.DYN -> other;
      default ->
          throw new TypeCheckException(
              "'in' needs a list or a map, not %s; for a substring, use contains()"
                  .formatted(CelTypes.format(container)));
    };
  }

  private static void requireComparable(CelType left, CelType right) throws CelException {
    if (!canBeEqual(left, right)) {
      throw new TypeCheckException(
          TypeErrorSuggestions.mismatch(CelTypes.format(left), CelTypes.format(right)));
    }
  }

  private static boolean canBeEqual(CelType left, CelType right) {
    Set<CelKind> kinds = EnumSet.of(left.kind(), right.kind());
    if (kinds.stream().anyMatch(MATCH_ANYTHING::contains)
        || NUMBERS.containsAll(kinds)
        || kinds.equals(EnumSet.of(CelKind.STRUCT, CelKind.MAP))
        || kinds.equals(EnumSet.of(CelKind.TYPE))) {
      return true;
    }
    return left.name().equals(right.name())
        && IntStream.range(0, left.parameters().size())
            .allMatch(i -> canBeEqual(left.parameters().get(i), right.parameters().get(i)));
  }

  private static Optional<String> stringLiteral(CelExpr expr) {
    return expr.getKind() == Kind.CONSTANT
            && expr.constant().getKind() == CelConstant.Kind.STRING_VALUE
        ? Optional.of(expr.constant().stringValue())
        : Optional.empty();
  }

  private static String position(CelSource source, long id) {
    return source
        .getOffsetLocation(source.getPositionsMap().getOrDefault(id, 0))
        .map(at -> at.getLine() + ":" + (at.getColumn() + 1) + ": ")
        .orElse("");
  }
}
