package io.nodewright.agent.record;

import io.nodewright.agent.host.SymlinkSafeTree;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;

/// Keeps the newest five logs of one step.
///
/// @param base the prefix of the step's log file names
public record LogRetention(SymlinkSafeTree logs, String directory, String base) {

  private static final int KEPT = 5;

  /// Deletes older logs, along with the `.err` file that upstream's 6.x agent wrote for each.
  public void trim() throws IOException {
    List<LogName> found = all();
    found.sort(LogName::byAge);
    for (int i = 0; i < found.size() - KEPT; i++) {
      String file = directory + "/" + found.get(i).file();
      logs.delete(file);
      logs.delete(file + ".err");
    }
  }

  List<LogName> all() throws IOException {
    List<LogName> found = new ArrayList<>();
    for (String file : logs.fileNames(directory)) {
      LogName.parse(file, base).ifPresent(found::add);
    }
    return found;
  }
}
