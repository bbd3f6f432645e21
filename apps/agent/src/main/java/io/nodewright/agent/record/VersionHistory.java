package io.nodewright.agent.record;

import io.nodewright.agent.host.AgentStateDirectory;
import io.nodewright.agent.json.InvalidJsonException;
import io.nodewright.agent.json.Json;
import io.nodewright.agent.json.JsonReader;
import io.nodewright.agent.json.JsonStrings;
import io.nodewright.agent.report.AgentFailure;
import io.nodewright.agent.report.AgentLog;
import io.nodewright.agent.report.FailurePhase;
import io.nodewright.agent.report.IoErrorMessages;
import io.nodewright.agent.report.LogField;
import io.nodewright.agent.report.UtcTime;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/// The versions of one package that have been installed on this host, newest first. Stored in
/// `history/<package name>.json`.
public final class VersionHistory {

  /// The version recorded after an uninstall.
  public static final String UNINSTALLED = "uninstalled";

  private static final String UNKNOWN = "unknown";
  private static final int MAX_ENTRIES = 100;

  private final AgentStateDirectory state;
  private final String file;
  private final AgentLog messages;
  private final InstantSource clock;

  public VersionHistory(
      AgentStateDirectory state, String packageName, AgentLog messages, InstantSource clock) {
    this.state = state;
    this.file = "history/" + packageName + ".json";
    this.messages = messages;
    this.clock = clock;
  }

  /// @param time kept as text, because older agents used a different format
  private record Entry(String version, String time) {}

  private record HistoryFile(String currentVersion, List<Entry> entries) {
    static final HistoryFile EMPTY = new HistoryFile("", List.of());
  }

  /// Removes the temporary files that killed runs left in the history directory.
  public void sweep() throws AgentFailure {
    try {
      state.sweep("history");
    } catch (IOException e) {
      throw FailurePhase.HISTORY.failure("cannot be read: " + IoErrorMessages.of(e));
    }
  }

  /// The installed version: `unknown` if there is no history, `uninstalled` after an uninstall.
  ///
  /// @throws AgentFailure if the history file cannot be read
  public String currentVersion() throws AgentFailure {
    String version = load().currentVersion();
    return version.isEmpty() ? UNKNOWN : version;
  }

  /// Records a version, or [#UNINSTALLED], as the current one.
  ///
  /// @throws AgentFailure if the history file cannot be written
  public void record(String version) throws AgentFailure {
    List<Entry> entries = new ArrayList<>();
    entries.add(new Entry(version, UtcTime.rfc3339(clock.instant())));
    for (Entry entry : load().entries()) {
      if (entries.size() < MAX_ENTRIES) {
        entries.add(entry);
      }
    }
    try {
      state.write(file, text(version, entries).getBytes(StandardCharsets.UTF_8));
    } catch (IOException e) {
      throw FailurePhase.HISTORY.failure("cannot be written: " + IoErrorMessages.of(e));
    }
  }

  /// The times at which a version other than `version` was installed, or an uninstall was recorded.
  List<Instant> timesOfOthers(String version) {
    HistoryFile ledger;
    try {
      ledger = state.read(file).flatMap(VersionHistory::parse).orElse(HistoryFile.EMPTY);
    } catch (IOException e) {
      // Treat an unreadable history as empty here. currentVersion() and record() report the error.
      return List.of();
    }
    List<Instant> times = new ArrayList<>();
    for (Entry entry : ledger.entries()) {
      if (!entry.version().equals(version)) {
        UtcTime.parse(entry.time()).ifPresent(times::add);
      }
    }
    return times;
  }

  private HistoryFile load() throws AgentFailure {
    try {
      Optional<byte[]> bytes = state.read(file);
      if (bytes.isEmpty()) {
        return HistoryFile.EMPTY;
      }
      Optional<HistoryFile> ledger = parse(bytes.get());
      return ledger.isPresent() ? ledger.get() : backUpCorruptFile();
    } catch (IOException e) {
      throw FailurePhase.HISTORY.failure("cannot be read: " + IoErrorMessages.of(e));
    }
  }

  /// Renames a corrupt history file to `.backup` and starts an empty history.
  private HistoryFile backUpCorruptFile() throws IOException {
    String name = file.substring(file.indexOf('/') + 1) + ".backup";
    state.rename(file, name);
    messages.error(
        "history: invalid history file; backed it up and started a new one",
        LogField.of("file", state.displayPath(file)),
        LogField.of("backup", name));
    return HistoryFile.EMPTY;
  }

  private static Optional<HistoryFile> parse(byte[] bytes) {
    try {
      if (!(JsonReader.read(bytes).value() instanceof Json.Obj ledger)) {
        return Optional.empty();
      }
      Json current = ledger.fields().getOrDefault("current-version", new Json.Text(""));
      Json history = ledger.fields().getOrDefault("history", new Json.Arr(List.of()));
      if (!(current instanceof Json.Text(String version))
          || !(history instanceof Json.Arr(List<Json> items))) {
        return Optional.empty();
      }
      List<Entry> entries = new ArrayList<>();
      for (Json item : items) {
        if (!(item instanceof Json.Obj entry)
            || !(entry.fields().get("version") instanceof Json.Text(String entryVersion))
            || !(entry.fields().get("time") instanceof Json.Text(String time))) {
          return Optional.empty();
        }
        entries.add(new Entry(entryVersion, time));
      }
      return Optional.of(new HistoryFile(version, entries));
    } catch (InvalidJsonException e) {
      return Optional.empty();
    }
  }

  private static String text(String version, List<Entry> entries) {
    StringBuilder json = new StringBuilder();
    json.append("{\n  \"current-version\": ").append(JsonStrings.quote(version));
    json.append(",\n  \"history\": [");
    String separator = "\n";
    for (Entry entry : entries) {
      json.append(separator).append("    {\n      \"version\": ");
      json.append(JsonStrings.quote(entry.version())).append(",\n      \"time\": ");
      json.append(JsonStrings.quote(entry.time())).append("\n    }");
      separator = ",\n";
    }
    return json.append("\n  ]\n}\n").toString();
  }
}
