package io.nodewright.operator;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;

class HeapTrimmerTest {

  @Test
  void theHeapStaysSmallWhileGarbageIsPromoted() throws Exception {
    int heap = heapMib(true);

    assertTrue(heap < 80, heap + " MiB");
  }

  @Test
  void theCollectorAloneLetsItGrow() throws Exception {
    int heap = heapMib(false);

    assertTrue(heap > 160, "this JDK may not need HeapTrimmer: " + heap + " MiB");
  }

  private static int heapMib(boolean trim) throws IOException, InterruptedException {
    Process jvm =
        new ProcessBuilder(
                Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                "-XX:+UseSerialGC",
                "-Xms16m",
                "-Xmn4m",
                "-Xmx512m",
                "-cp",
                System.getProperty("java.class.path"),
                Garbage.class.getName(),
                Boolean.toString(trim))
            .start();
    assertEquals(0, jvm.waitFor());
    return Integer.parseInt(jvm.inputReader().readAllAsString().strip());
  }

  /// Allocates 256 MiB and prints the heap's size. The latest 8 MiB stay reachable, so that objects
  /// are promoted to the old generation.
  static final class Garbage {
    private Garbage() {}

    static void main(String[] arguments) {
      byte[][] recent = new byte[128][];
      for (int i = 0; i < 4096; i++) {
        recent[i % recent.length] = new byte[64 << 10];
        if (Boolean.parseBoolean(arguments[0])) {
          HeapTrimmer.trim();
        }
      }
      System.out.println(Runtime.getRuntime().totalMemory() >> 20);
    }
  }
}
