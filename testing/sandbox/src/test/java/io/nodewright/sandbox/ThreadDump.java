package io.nodewright.sandbox;

import io.nodewright.sandbox.process.ChildProcesses;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;

/// Dumps the threads of another JVM. Uses `Thread.dump_to_file`, because `Thread.print` omits
/// virtual threads.
final class ThreadDump {
  private static final Duration TIMEOUT = Duration.ofSeconds(30);
  private static final int THREADS_PER_STACK = 5;

  private ThreadDump() {}

  /// The threads of process `pid`, grouped by stack, or the reason why there is no dump.
  static String of(long pid) throws IOException, InterruptedException {
    try (TestFolder folder = new TestFolder()) {
      Path dump = folder.resolve("threads");
      Path output = folder.resolve("output");
      Process jcmd =
          ChildProcesses.start(
              new ProcessBuilder(
                      Path.of(System.getProperty("java.home"), "bin", "jcmd").toString(),
                      Long.toString(pid),
                      "Thread.dump_to_file",
                      dump.toString())
                  .redirectErrorStream(true)
                  .redirectOutput(output.toFile()));
      try {
        if (!jcmd.waitFor(TIMEOUT)) {
          return "no thread dump: jcmd timed out";
        }
      } finally {
        jcmd.destroyForcibly();
      }
      return Files.exists(dump)
          ? grouped(Files.readString(dump))
          : "no thread dump: " + Files.readString(output);
    }
  }

  /// Prints each distinct stack once, so that many idle threads cannot crowd out a stuck one.
  private static String grouped(String dump) {
    Map<String, List<String>> threadsByStack = new LinkedHashMap<>();
    for (String thread : dump.split("\n\n", -1)) {
      if (thread.startsWith("#")) {
        String[] titleAndStack = (thread + "\n").split("\n", 2);
        // The identity hash of a lock would make equal stacks differ.
        String stack = titleAndStack[1].replaceAll("(parking to wait for <.*)@\\w+>", "$1>");
        threadsByStack.computeIfAbsent(stack, _ -> new ArrayList<>()).add(titleAndStack[0]);
      }
    }
    return threadsByStack.entrySet().stream()
        .map(group -> titles(group.getValue()) + "\n" + group.getKey())
        .collect(Collectors.joining());
  }

  private static String titles(List<String> all) {
    String shown = all.stream().limit(THREADS_PER_STACK).collect(Collectors.joining("\n"));
    return all.size() > THREADS_PER_STACK
        ? "%s\nand %d more threads".formatted(shown, all.size() - THREADS_PER_STACK)
        : shown;
  }
}
