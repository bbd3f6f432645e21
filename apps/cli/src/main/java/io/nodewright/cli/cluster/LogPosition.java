package io.nodewright.cli.cluster;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.function.Consumer;
import java.util.function.Predicate;

/// Remembers the last printed lines of a log, to find the place again after a broken connection. A
/// line count is not enough: log rotation moves the first line.
final class LogPosition {
  private static final int REMEMBERED_LINES = 50;

  private final List<Integer> recent = new ArrayList<>();
  private long printed;
  private String lastLine = "";
  private boolean lost;

  void advance(String line) {
    remember(recent, line.hashCode());
    lastLine = line;
    printed++;
  }

  /// Treats all but the last `tail` lines as printed, and returns their number.
  ///
  /// @param log passes the log's lines to its argument
  long skipToTail(int tail, Consumer<Predicate<String>> log) {
    recent.clear();
    printed = 0;
    Deque<Integer> last = new ArrayDeque<>();
    log.accept(
        line -> {
          last.addLast(line.hashCode());
          if (last.size() > tail) {
            remember(recent, last.removeFirst());
            printed++;
          }
          return true;
        });
    return printed;
  }

  boolean atStart() {
    return printed == 0;
  }

  /// The number of lines to skip; zero if the printed lines are gone. Of several possible places it
  /// takes the first, so lines may repeat rather than go missing.
  ///
  /// @param log passes the log's lines to its argument, until that returns false
  long find(Consumer<Predicate<String>> log) {
    Search search = new Search();
    log.accept(search::next);
    lost = search.match == 0 && !search.cut;
    lastLine = search.cut ? "" : lastLine;
    if (search.cut) {
      recent.removeLast();
    }
    printed = search.cut ? printed - 1 : search.match;
    if (atStart()) {
      recent.clear();
    }
    return printed;
  }

  /// Whether the last search found that the printed lines are gone.
  boolean lost() {
    return lost;
  }

  private final class Search {
    private final List<Integer> window = new ArrayList<>();
    private long lines;
    private long match;
    private boolean cut;

    boolean next(String line) {
      // A stream can end cleanly in mid-line. That line is printed again, whole.
      if (lines == printed - 1
          && !lastLine.isEmpty()
          && line.length() > lastLine.length()
          && line.startsWith(lastLine)
          && endsWith(recent.subList(0, recent.size() - 1))) {
        cut = true;
        return false;
      }
      remember(window, line.hashCode());
      lines++;
      // A match before line `printed` is right only if the log was rotated, so keep looking.
      if (endsWith(recent) && (match == 0 || lines >= printed)) {
        match = lines;
      }
      return match < printed;
    }

    private boolean endsWith(List<Integer> hashes) {
      return window
          .subList(Math.max(0, window.size() - hashes.size()), window.size())
          .equals(hashes);
    }
  }

  private static void remember(List<Integer> hashes, int hash) {
    hashes.add(hash);
    if (hashes.size() > REMEMBERED_LINES) {
      hashes.removeFirst();
    }
  }
}
