package io.nodewright.agent.step;

import io.nodewright.agent.host.HostRoot;
import io.nodewright.agent.process.Errno;
import io.nodewright.agent.process.LaunchResult;
import io.nodewright.agent.report.ByteOrderMark;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.InvalidPathException;
import java.nio.file.LinkOption;
import java.nio.file.Path;

/// Explains why the kernel could not execute a program. The `errno` alone is misleading: "no such
/// file" usually refers to the interpreter.
final class ExecFailureDiagnosis {

  private static final int HEAD = 256;
  private static final String ELF = "\u007fELF";

  private static final String NOEXEC =
      " (its file system is mounted noexec; set the chart value copyDirRoot to a host directory"
          + " that allows execution)";

  private ExecFailureDiagnosis() {}

  static String text(
      LaunchResult.Failed refused, String path, Path file, StepRoot place, HostRoot root) {
    if (!refused.isExecFailure()) {
      return "cannot execute \"%s\": %s: %s"
          .formatted(path, refused.call(), Errno.text(refused.errorNumber()));
    }
    return "cannot execute \"" + path + "\": " + reason(refused.errorNumber(), file, place, root);
  }

  private static String reason(int number, Path file, StepRoot place, HostRoot root) {
    String head;
    try (InputStream in = Files.newInputStream(file, LinkOption.NOFOLLOW_LINKS)) {
      head = new String(in.readNBytes(HEAD), StandardCharsets.ISO_8859_1);
    } catch (IOException e) {
      return Errno.text(number);
    }
    boolean script = head.startsWith("#!");
    boolean program = head.startsWith(ELF);
    return switch (number) {
      case Errno.ENOEXEC ->
          program
              ? "exec format error"
              : "no \"#!\" line and not a program for this machine"
                  + ByteOrderMark.describe(head).map(mark -> " (the file " + mark + ")").orElse("");
      // Assuming its execute bits are set, a file that is not executable is on a noexec mount.
      case Errno.EACCES -> Errno.text(number) + (Files.isExecutable(file) ? "" : NOEXEC);
      case Errno.ENOENT ->
          script
              ? interpreter(head, place, root)
              : "its dynamic loader was not found " + place.description();
      default -> Errno.text(number);
    };
  }

  private static String interpreter(String head, StepRoot place, HostRoot root) {
    int end = head.indexOf('\n');
    String line = (end < 0 ? head : head.substring(0, end)).substring(2);
    boolean windows = line.endsWith("\r");
    int from = 0;
    while (from < line.length() && isBlank(line.charAt(from))) {
      from++;
    }
    int to = from;
    while (to < line.length() && !isBlank(line.charAt(to))) {
      to++;
    }
    String name =
        new String(
            line.substring(from, to).getBytes(StandardCharsets.ISO_8859_1), StandardCharsets.UTF_8);
    if (exists(name, place, root)) {
      return Errno.text(Errno.ENOENT) + " (the interpreter's own interpreter or loader is missing)";
    }
    return "interpreter \"%s\" not found %s%s"
        .formatted(name, place.description(), windows ? " (file has Windows line ends)" : "");
  }

  private static boolean exists(String interpreter, StepRoot place, HostRoot root) {
    try {
      return place.prefix().isEmpty()
          ? Files.exists(root.resolve(interpreter))
          : Files.exists(Path.of(interpreter));
    } catch (IOException | InvalidPathException e) {
      return false;
    }
  }

  private static boolean isBlank(char c) {
    return c == ' ' || c == '\t';
  }
}
