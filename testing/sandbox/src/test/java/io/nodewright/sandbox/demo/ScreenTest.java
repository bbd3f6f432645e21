package io.nodewright.sandbox.demo;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.io.ByteArrayOutputStream;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.util.List;
import org.junit.jupiter.api.Test;

class ScreenTest {
  @Test
  void pipedOutputHasOneLinePerChangeInProgress() {
    ByteArrayOutputStream out = new ByteArrayOutputStream();
    Screen screen = new Screen(new PrintStream(out, true, StandardCharsets.UTF_8), false);

    for (int complete : List.of(0, 0, 3, 3, 6)) {
      screen.progress(complete, 6, () -> List.of("table"));
    }

    assertEquals("3/6 nodes complete\n6/6 nodes complete\n", out.toString(StandardCharsets.UTF_8));
  }
}
