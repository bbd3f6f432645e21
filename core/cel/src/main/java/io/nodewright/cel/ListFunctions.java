package io.nodewright.cel;

import com.google.common.primitives.UnsignedLong;
import dev.cel.bundle.CelBuilder;
import dev.cel.common.CelAbstractSyntaxTree;
import dev.cel.common.CelMutableAst;
import dev.cel.common.ast.CelExpr.ExprKind.Kind;
import dev.cel.common.ast.CelMutableExpr;
import dev.cel.common.navigation.CelNavigableMutableExpr;
import dev.cel.common.types.CelKind;
import dev.cel.common.types.CelType;
import dev.cel.common.types.ListType;
import dev.cel.common.types.SimpleType;
import dev.cel.common.types.TypeParamType;
import dev.cel.common.values.CelByteString;
import dev.cel.runtime.CelEvaluationException;
import dev.cel.runtime.CelFunctionBinding;
import java.time.Duration;
import java.time.Instant;
import java.util.Arrays;
import java.util.List;

/// The functions of Kubernetes' list library that CEL's own list extension lacks.
final class ListFunctions {
  private static final List<String> SEARCHES = List.of("indexOf", "lastIndexOf");
  private static final List<CelType> SUMMABLE =
      List.of(SimpleType.INT, SimpleType.UINT, SimpleType.DOUBLE, SimpleType.DURATION);
  private static final List<CelType> ONLY_ORDERED =
      List.of(SimpleType.BOOL, SimpleType.STRING, SimpleType.BYTES, SimpleType.TIMESTAMP);

  private ListFunctions() {}

  static void define(FunctionRegistry to) {
    for (CelType element : SUMMABLE) {
      to.declareMember("sum", element, ListType.create(element));
      declareOrdered(to, element);
    }
    ONLY_ORDERED.forEach(element -> declareOrdered(to, element));
    CelType any = TypeParamType.create("T");
    SEARCHES.forEach(name -> to.declareMember(name, SimpleType.INT, ListType.create(any), any));
    List<Class<?>> list = List.of(List.class);
    to.bind("sum", list, args -> sum((List<?>) args[0]));
    to.bind("isSorted", list, args -> isSorted((List<?>) args[0]));
    to.bind("min", list, args -> extreme((List<?>) args[0], -1));
    to.bind("max", list, args -> extreme((List<?>) args[0], 1));
  }

  /// Registers the list functions `indexOf` and `lastIndexOf` with an `@` prefix, because CEL's
  /// string extension has taken the plain names.
  static void addSearchesTo(CelBuilder cel) {
    List<Class<?>> parameters = List.of(List.class, Object.class);
    cel.addFunctionBindings(
        CelFunctionBinding.from(
            "@indexOf", parameters, args -> (long) ((List<?>) args[0]).indexOf(args[1])),
        CelFunctionBinding.from(
            "@lastIndexOf", parameters, args -> (long) ((List<?>) args[0]).lastIndexOf(args[1])));
  }

  /// Renames each `indexOf` and `lastIndexOf` call on a list to the `@` name that [#addSearchesTo]
  /// registers.
  static CelAbstractSyntaxTree bindSearches(
      CelAbstractSyntaxTree parsed, CelAbstractSyntaxTree checked) {
    CelMutableAst tree = CelMutableAst.fromCelAst(parsed);
    CelNavigableMutableExpr.fromExpr(tree.expr())
        .allNodes()
        .map(CelNavigableMutableExpr::expr)
        .filter(expr -> expr.getKind() == Kind.CALL)
        .map(CelMutableExpr::call)
        .filter(call -> SEARCHES.contains(call.function()))
        .filter(
            call ->
                call.target()
                    .flatMap(target -> checked.getType(target.id()))
                    .filter(type -> type.kind() == CelKind.LIST)
                    .isPresent())
        .forEach(call -> call.setFunction("@" + call.function()));
    return tree.toParsedAst(true);
  }

  private static void declareOrdered(FunctionRegistry to, CelType element) {
    to.declareMember("isSorted", SimpleType.BOOL, ListType.create(element));
    to.declareMember("min", element, ListType.create(element));
    to.declareMember("max", element, ListType.create(element));
  }

  private static Object sum(List<?> items) throws CelEvaluationException {
    Object sum = items.isEmpty() ? Long.valueOf(0) : items.getFirst();
    try {
      for (int i = 1; i < items.size(); i++) {
        sum = add(sum, items.get(i));
      }
    } catch (ArithmeticException | IllegalArgumentException e) {
      throw new CelEvaluationException("the sum overflows", e);
    }
    return sum;
  }

  private static Object add(Object left, Object right) throws CelEvaluationException {
    return switch (left) {
      case Long a when right instanceof Long b -> Math.addExact(a, b);
      case Double a when right instanceof Double b -> a + b;
      case Duration a when right instanceof Duration b -> a.plus(b);
      case UnsignedLong a when right instanceof UnsignedLong b ->
          UnsignedLong.valueOf(a.bigIntegerValue().add(b.bigIntegerValue()));
      default -> throw new CelEvaluationException("sum() needs numbers or durations of one type");
    };
  }

  private static boolean isSorted(List<?> items) throws CelEvaluationException {
    for (int i = 1; i < items.size(); i++) {
      if (compare(items.get(i - 1), items.get(i)) > 0) {
        return false;
      }
    }
    return true;
  }

  private static Object extreme(List<?> items, int direction) throws CelEvaluationException {
    if (items.isEmpty()) {
      throw new CelEvaluationException("an empty list has no min() or max()");
    }
    Object extreme = items.getFirst();
    for (Object item : items) {
      if (Integer.signum(compare(item, extreme)) == direction) {
        extreme = item;
      }
    }
    return extreme;
  }

  private static int compare(Object left, Object right) throws CelEvaluationException {
    return switch (left) {
      case Long a when right instanceof Long b -> a.compareTo(b);
      case UnsignedLong a when right instanceof UnsignedLong b -> a.compareTo(b);
      case Double a when right instanceof Double b -> a.compareTo(b);
      case Boolean a when right instanceof Boolean b -> a.compareTo(b);
      case String a when right instanceof String b -> a.compareTo(b);
      case Duration a when right instanceof Duration b -> a.compareTo(b);
      case Instant a when right instanceof Instant b -> a.compareTo(b);
      case CelByteString a when right instanceof CelByteString b ->
          Arrays.compareUnsigned(a.toByteArray(), b.toByteArray());
      default ->
          throw new CelEvaluationException("the list's elements are not of one ordered type");
    };
  }
}
