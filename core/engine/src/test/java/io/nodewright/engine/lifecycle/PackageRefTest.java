package io.nodewright.engine.lifecycle;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.nodewright.engine.SeededInputs;
import org.junit.jupiter.api.Test;

/// Packages sort in the same order as their `name|version` keys.
class PackageRefTest {

  @Test
  void isOrderedByKey() {
    SeededInputs.check(
        1000,
        seeded -> {
          PackageRef one = randomRef(seeded);
          PackageRef other = randomRef(seeded);
          assertEquals(
              Integer.signum(one.key().compareTo(other.key())),
              Integer.signum(one.compareTo(other)));
        });
  }

  private static PackageRef randomRef(SeededInputs seeded) {
    return new PackageRef(seeded.word("a-.{}~\u00e9"), seeded.word("1-.|~"));
  }
}
