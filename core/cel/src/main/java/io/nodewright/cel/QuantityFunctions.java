package io.nodewright.cel;

import static io.nodewright.cel.FunctionRegistry.INT;
import static io.nodewright.cel.FunctionRegistry.STRING;

import dev.cel.common.types.OpaqueType;
import dev.cel.common.types.SimpleType;
import dev.cel.runtime.CelEvaluationException;
import io.fabric8.kubernetes.api.model.Quantity;
import java.math.BigDecimal;
import java.math.RoundingMode;
import java.util.Optional;
import java.util.regex.Pattern;

/// Kubernetes' quantity library for CEL.
final class QuantityFunctions {
  static final FunctionRegistry.Type<Amount> QUANTITY =
      new FunctionRegistry.Type<>(OpaqueType.create("Quantity"), Amount.class);

  /// Limits a quantity's text so that arithmetic stays cheap. [#SYNTAX] limits its exponent too.
  private static final int MAX_LENGTH = 128;

  private static final Pattern SYNTAX =
      Pattern.compile("[+-]?(\\d+\\.?\\d*|\\.\\d+)([KMGTPE]i|[numkMGTPE]|[eE][+-]?\\d{1,3})?");
  private static final int NANO_DIGITS = 9;
  private static final BigDecimal MAX_INT = BigDecimal.valueOf(Long.MAX_VALUE);
  private static final BigDecimal MIN_INT = BigDecimal.valueOf(Long.MIN_VALUE);

  /// A quantity's value. The fixed scale makes `1Gi` equal `1024Mi`; like Kubernetes, it rounds
  /// anything finer than `1n` up.
  record Amount(BigDecimal value) implements Comparable<Amount> {
    Amount {
      value = value.setScale(NANO_DIGITS, RoundingMode.UP);
    }

    @Override
    public int compareTo(Amount other) {
      return value.compareTo(other.value);
    }

    private Amount plus(BigDecimal other) {
      return new Amount(value.add(other));
    }

    private boolean isInteger() {
      return value.compareTo(MIN_INT) >= 0
          && value.compareTo(MAX_INT) <= 0
          && value.compareTo(BigDecimal.valueOf(value.longValue())) == 0;
    }

    private long asInteger() throws CelEvaluationException {
      if (!isInteger()) {
        throw new CelEvaluationException(
            "the quantity is not a 64-bit integer (use asApproximateFloat() or compareTo())");
      }
      return value.longValue();
    }
  }

  private QuantityFunctions() {}

  static void define(FunctionRegistry to) {
    to.global("quantity", STRING, QUANTITY.cel(), QuantityFunctions::quantity);
    to.global("isQuantity", STRING, SimpleType.BOOL, text -> parse(text).isPresent());
    to.member("isInteger", QUANTITY, SimpleType.BOOL, Amount::isInteger);
    to.member("asInteger", QUANTITY, SimpleType.INT, Amount::asInteger);
    to.member("asApproximateFloat", QUANTITY, SimpleType.DOUBLE, a -> a.value().doubleValue());
    to.member("sign", QUANTITY, SimpleType.INT, a -> (long) a.value().signum());
    to.member("add", QUANTITY, QUANTITY, QUANTITY.cel(), (a, b) -> a.plus(b.value()));
    to.member("add", QUANTITY, INT, QUANTITY.cel(), (a, b) -> a.plus(new BigDecimal(b)));
    to.member("sub", QUANTITY, QUANTITY, QUANTITY.cel(), (a, b) -> a.plus(b.value().negate()));
    to.member("sub", QUANTITY, INT, QUANTITY.cel(), (a, b) -> a.plus(new BigDecimal(b).negate()));
    to.comparisons(QUANTITY);
  }

  static Amount quantity(String text) throws CelEvaluationException {
    return parse(text)
        .orElseThrow(
            () ->
                new CelEvaluationException(
                    NodeFieldReadTracker.quote(text)
                        + " is not a quantity such as 8, 500m or 2Gi"));
  }

  static Optional<Amount> parse(String text) {
    if (text.length() > MAX_LENGTH || !SYNTAX.matcher(text).matches()) {
      return Optional.empty();
    }
    // Compute Ei as 1024 Pi, because fabric8 rounds the factor for Ei to 16 digits.
    BigDecimal value =
        text.endsWith("Ei")
            ? new Quantity(text.replace("Ei", "Pi"))
                .getNumericalAmount()
                .multiply(BigDecimal.valueOf(1024))
            : new Quantity(text).getNumericalAmount();
    return Optional.of(new Amount(value));
  }
}
