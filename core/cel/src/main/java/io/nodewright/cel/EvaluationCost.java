package io.nodewright.cel;

import dev.cel.common.ast.CelExpr;
import dev.cel.common.values.CelByteString;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/// Estimates the cost of each step of a CEL evaluation, in elements and characters. CEL's iteration
/// limit alone would let a short expression double a string until the heap is full.
final class EvaluationCost {
  static final long LIMIT = 1_000_000;

  /// How many character comparisons cost one unit. They are cheap, as they allocate nothing.
  private static final long COMPARISONS = 100;

  /// How many list element comparisons cost one unit. They are slower than comparing characters.
  private static final long ELEMENT_COMPARISONS = 10;

  /// The longest text that a `format()` placeholder can print: a number with 100 decimal places.
  private static final long LONGEST_CLAUSE = 410;

  /// Calls that cost one unit, because they return a value whose size was already counted.
  private static final Set<String> LOOKUPS =
      Set.of("_[_]", "_[?_]", "_?._", "or", "orValue", "value", "cel.@mapInsert");

  private EvaluationCost() {}

  /// The cost of a value that was just computed.
  static long ofResult(CelExpr expr, Object value) {
    return switch (expr.getKind()) {
      case IDENT, SELECT -> count(value) / ELEMENT_COMPARISONS;
      case CALL -> LOOKUPS.contains(expr.call().function()) ? 1 : size(value);
      default -> size(value);
    };
  }

  /// The cost of a call that is about to run. One call can use far more memory or time than the
  /// size of its operands, so charging only for its result would be too late.
  ///
  /// @param operands the target, if any, and the arguments
  static long ofCall(String function, List<Object> operands) {
    Object first = operands.getFirst();
    Object second = operands.size() > 1 ? operands.get(1) : "";
    Object last = operands.getLast();
    return switch (function) {
      case "range" -> last instanceof Long length ? Math.clamp(length, 0, LIMIT + 1) : 0;
      case "replace" ->
          search(first, second)
              + (size(first) / Math.max(1, size(second) - 1)) * (size(operands.get(2)) - 1);
      case "split", "indexOf", "lastIndexOf" -> search(first, second);
      case "join" -> size(first) + count(first) * size(second);
      case "format" -> size(first) + 2 * size(second) + count(second) * LONGEST_CLAUSE;
      case "contains" ->
          first instanceof String
              ? size(first) * size(second) / (10 * COMPARISONS)
              : pairs(first, second);
      case "equivalent", "intersects" -> pairs(first, second);
      case "distinct" -> pairs(first, first);
      case "matches", "find" -> regex(first, second);
      // Each match can scan to the end of the text.
      case "findAll" -> regex(first, second) * (1 + size(first) / (10 * COMPARISONS));
      case "cel.@mapInsert" -> size(last);
      case "charAt", "substring", "trim", "flatten", "unwrap", "isSorted", "sum", "min", "max" ->
          size(first);
      case "@indexOf", "@lastIndexOf" -> size(first);
      default -> 0;
    };
  }

  private static long search(Object text, Object part) {
    return size(text) + size(text) * size(part) / COMPARISONS;
  }

  private static long pairs(Object left, Object right) {
    return size(left)
        + size(right)
        + size(left) * count(right) / COMPARISONS
        + count(left) * count(right) / ELEMENT_COMPARISONS;
  }

  private static long regex(Object text, Object pattern) {
    long program = pattern instanceof String regex ? RegexFunctions.expandedSize(regex) : 0;
    return program >= RegexFunctions.MAX_EXPANDED
        ? LIMIT + 1
        : (size(text) * program + size(pattern)) / COMPARISONS;
  }

  private static long count(Object value) {
    return value instanceof Collection<?> items ? items.size() : 0;
  }

  private static long size(@Nullable Object value) {
    return 1
        + switch (value) {
          case String text -> text.length();
          case CelByteString bytes -> bytes.size();
          case Optional<?> optional -> optional.map(EvaluationCost::size).orElse(0L);
          case Collection<?> items -> items.stream().mapToLong(EvaluationCost::size).sum();
          case Map<?, ?> map ->
              map.entrySet().stream()
                  .mapToLong(entry -> size(entry.getKey()) + size(entry.getValue()))
                  .sum();
          case null, default -> 0L;
        };
  }
}
