package io.nodewright.agent.validate;

import io.nodewright.agent.config.Finding;
import io.nodewright.agent.config.FindingCode;
import io.nodewright.agent.host.HostRoot;
import io.nodewright.agent.report.ByteOrderMark;
import io.nodewright.agent.report.IoErrorMessages;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermission;
import java.util.List;
import java.util.Optional;

/// Checks that a host could execute one step.
///
/// @param path the step's path below `skyhook_dir`
/// @param pointer where config.json names the step
record StepFileCheck(Path directory, String path, String pointer, List<Finding> findings) {

  private static final int HEAD = 256;
  private static final String ELF = "\u007fELF";

  void check() {
    try {
      Path file = HostRoot.child(directory, "skyhook_dir/" + path).toRealPath();
      if (!file.startsWith(directory.toRealPath())) {
        error(FindingCode.STEP_NOT_A_FILE, "leads outside the package directory");
      } else if (!Files.isRegularFile(file)) {
        error(FindingCode.STEP_NOT_A_FILE, "is not a regular file");
      } else {
        if (!Files.getPosixFilePermissions(file).contains(PosixFilePermission.OWNER_EXECUTE)) {
          add(
              Finding.Level.WARN,
              FindingCode.NOT_EXECUTABLE,
              "is not executable; chmod 755 it in the package");
        }
        checkFirstLine(file);
      }
    } catch (IOException e) {
      error(FindingCode.STEP_UNREADABLE, "cannot be read: " + IoErrorMessages.of(e));
    }
  }

  private void checkFirstLine(Path file) throws IOException {
    String head;
    try (InputStream in = Files.newInputStream(file)) {
      head = new String(in.readNBytes(HEAD), StandardCharsets.ISO_8859_1);
    }
    if (head.startsWith(ELF)) {
      return;
    }
    Optional<String> mark = ByteOrderMark.describe(head);
    if (mark.isPresent()) {
      error(FindingCode.BYTE_ORDER_MARK, mark.get());
    } else if (!head.startsWith("#!")) {
      error(FindingCode.MISSING_SHEBANG, "has no \"#!\" line and is not a binary");
    } else if (head.split("\n", 2)[0].endsWith("\r")) {
      error(
          FindingCode.LINE_ENDINGS, "has Windows line ends, so its interpreter will not be found");
    }
  }

  private void error(FindingCode code, String problem) {
    add(Finding.Level.ERROR, code, problem);
  }

  private void add(Finding.Level level, FindingCode code, String problem) {
    findings.add(new Finding(level, code, pointer, "step \"" + path + "\" " + problem, path));
  }
}
