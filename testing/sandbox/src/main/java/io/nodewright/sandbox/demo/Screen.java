package io.nodewright.sandbox.demo;

import java.io.PrintStream;
import java.util.List;
import java.util.function.Supplier;

/// The demo's output: a table that is redrawn on a terminal, or a short progress log in a pipe.
final class Screen {
  private final PrintStream out;
  private final boolean terminal;
  private List<String> drawn = List.of();
  private long reported;

  Screen(PrintStream out, boolean terminal) {
    this.out = out;
    this.terminal = terminal;
  }

  /// Prints a line that is never redrawn.
  void println(String line) {
    drawn = List.of();
    out.println(line);
  }

  /// Reports progress. Building the `table` takes several API requests, so it is built only for a
  /// terminal.
  void progress(long complete, int total, Supplier<List<String>> table) {
    if (terminal) {
      draw(table.get());
    } else if (complete != reported) {
      out.printf("%d/%d nodes complete%n", complete, total);
      reported = complete;
    }
  }

  /// Prints `table`; on a terminal, in place of the previous one.
  void draw(List<String> table) {
    if (!terminal) {
      table.forEach(out::println);
    } else if (!table.equals(drawn)) {
      String up = drawn.isEmpty() ? "" : "\033[" + drawn.size() + "A";
      // Line wrapping is off while drawing, so that each row takes exactly one line.
      out.print(up + "\033[J\033[?7l" + String.join("\n", table) + "\033[?7h\n");
      drawn = table;
    }
  }
}
