package io.nodewright.api;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import org.junit.jupiter.api.Test;

class AutoTaintKeyTest {

  @Test
  void aKeyThatFitsIsUnchanged() {
    String key = "K.".repeat(26) + "k";
    assertEquals("nodewright.nvidia.com/autoTaint_" + key, Keys.autoTaint(key));
  }

  @Test
  void prefixedKeysYieldValidAndDistinctAnnotations() {
    String prefix = "startup-taint.cluster-autoscaler.kubernetes.io/";
    String annotation = Keys.autoTaint(prefix + "a");

    assertTrue(annotation.matches("nodewright.nvidia.com/[-\\w]{1,62}[a-z0-9]"), annotation);
    assertNotEquals(annotation, Keys.autoTaint(prefix + "b"));
  }
}
