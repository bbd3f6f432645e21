package io.nodewright.cli.sequence;

import io.nodewright.sandbox.SandboxNode;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Stream;

/// A host's current files, and its history of package steps and `systemctl` calls.
///
/// @param files the contents of the package's files, by name
/// @param calls the arguments of each call of `systemctl`
record HostState(
    SortedMap<String, String> files, String bootId, List<JournalEntry> steps, List<String> calls) {

  /// A line of the package's journal.
  ///
  /// @param calls how many calls of `systemctl` preceded the step
  /// @param files the package's files after the step
  record JournalEntry(
      String mode, String version, String bootId, int calls, SortedMap<String, String> files) {
    static JournalEntry parse(String line) {
      List<String> words = List.of(line.split(" ", -1));
      SortedMap<String, String> files = new TreeMap<>();
      for (String file : words.subList(4, words.size())) {
        String[] parts = file.split(":", 2);
        files.put(parts[0], parts[1]);
      }
      return new JournalEntry(
          words.get(0), words.get(1), words.get(2), Integer.parseInt(words.get(3)), files);
    }
  }

  /// Reads the state of a host, which must be running.
  static HostState read(SandboxNode node) throws IOException {
    SortedMap<String, String> files = new TreeMap<>();
    Path directory = node.file(TestPackage.DIRECTORY);
    if (Files.exists(directory)) {
      try (Stream<Path> paths = Files.list(directory)) {
        for (Path file : paths.toList()) {
          files.put(file.getFileName().toString(), Files.readString(file).strip());
        }
      }
    }
    Path bootId = node.liveRoot().orElseThrow().resolve("proc/sys/kernel/random/boot_id");
    return new HostState(files, Files.readString(bootId).strip(), steps(node), calls(node));
  }

  static List<JournalEntry> steps(SandboxNode node) {
    Path journal = node.file(TestPackage.JOURNAL);
    try {
      String text = Files.exists(journal) ? Files.readString(journal) : "";
      // Ignore an unterminated last line, which a step may still be writing.
      return text.substring(0, text.lastIndexOf('\n') + 1)
          .lines()
          .map(JournalEntry::parse)
          .toList();
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  static List<String> calls(SandboxNode node) {
    try {
      return node.systemctlCalls();
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  /// The steps and the calls of `systemctl`, in order.
  static List<String> timeline(SandboxNode node) {
    List<JournalEntry> steps = steps(node);
    List<String> calls = calls(node);
    List<String> lines = new ArrayList<>();
    int seen = 0;
    for (JournalEntry step : steps) {
      lines.addAll(calls.subList(seen, step.calls()));
      seen = step.calls();
      lines.add(
          step.mode()
              + " "
              + step.version()
              + (step.mode().endsWith("-check") ? "" : " -> " + step.files()));
    }
    lines.addAll(calls.subList(seen, calls.size()));
    return lines;
  }

  int reboots() {
    return Collections.frequency(calls, "reboot");
  }
}
