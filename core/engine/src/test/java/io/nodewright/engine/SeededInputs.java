package io.nodewright.engine;

import java.util.List;
import java.util.Random;
import java.util.SplittableRandom;
import java.util.function.Consumer;
import java.util.function.Supplier;
import java.util.stream.Stream;

/// Random inputs for property tests. The seeds are fixed, and a failure reports its seed.
public final class SeededInputs {
  private final Random random;

  private SeededInputs(long seed) {
    // Scramble the seed: consecutive seeds would give Random nearly the same first value.
    random = new Random(new SplittableRandom(seed).nextLong());
  }

  /// Runs the property once for each seed from 0 to `seeds - 1`.
  public static void check(int seeds, Consumer<SeededInputs> property) {
    for (int seed = 0; seed < seeds; seed++) {
      try {
        property.accept(new SeededInputs(seed));
      } catch (AssertionError | RuntimeException e) {
        throw new AssertionError("seed " + seed + ": " + e.getMessage(), e);
      }
    }
  }

  public Random random() {
    return random;
  }

  /// A number from `min` to `max`, inclusive. One time in five it is one of the two bounds.
  public int between(int min, int max) {
    return switch (random.nextInt(10)) {
      case 0 -> min;
      case 1 -> max;
      default -> (int) random.nextLong(min, max + 1L);
    };
  }

  public <T> T oneOf(List<T> values) {
    return values.get(random.nextInt(values.size()));
  }

  public <T> List<T> list(int minSize, int maxSize, Supplier<T> element) {
    return Stream.generate(element).limit(between(minSize, maxSize)).toList();
  }

  /// A string of one to three characters drawn from `characters`.
  public String word(String characters) {
    return String.join(
        "",
        list(1, 3, () -> String.valueOf(characters.charAt(random.nextInt(characters.length())))));
  }
}
