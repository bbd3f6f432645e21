package io.nodewright.agent.record;

import io.nodewright.agent.config.PackageConfig;
import io.nodewright.agent.config.Step;
import io.nodewright.agent.host.AgentStateDirectory;
import io.nodewright.agent.report.AgentFailure;
import io.nodewright.agent.report.FailurePhase;
import io.nodewright.agent.report.IoErrorMessages;
import io.nodewright.agent.report.UtcTime;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.time.InstantSource;
import java.util.List;
import java.util.Optional;

/// The completion markers of one package version, in `flags/<name>/<version>`. Compatible with
/// upstream's 6.x and 7.x agents, whose markers record no fingerprint or package key. Two keys in
/// `spec.packages` may share this directory. If the other key already uses a step's usual file
/// names ([MarkerNames]), the step is recorded in `<fingerprint>.<key>.flag` instead.
public final class StepMarkers {

  private static final String FINGERPRINT = "fingerprint: ";
  private static final String PACKAGE_KEY = MarkerFile.PACKAGE_KEY;

  private final AgentStateDirectory state;
  private final String directory;
  private final String packageKey;
  private final InstantSource clock;

  /// Opens the markers of the version in `config`.
  ///
  /// @param packageKey the package's key in the NodeWright; two keys may share a name and version
  public StepMarkers(
      AgentStateDirectory state, PackageConfig config, String packageKey, InstantSource clock) {
    this.state = state;
    this.directory = "flags/" + config.name() + "/" + config.version() + "/";
    this.packageKey = packageKey;
    this.clock = clock;
  }

  /// Whether any marker records the step as done.
  ///
  /// @throws AgentFailure if a marker's path is not a regular file
  public boolean present(Step step) throws AgentFailure {
    MarkerNames names = MarkerNames.of(step);
    try {
      boolean legacy = counts(names.legacy(), names);
      return counts(names.fingerprintFile(), names) || legacy || counts(keyed(names), names);
    } catch (IOException e) {
      throw FailurePhase.MARKER.failure(IoErrorMessages.of(e));
    }
  }

  /// Writes the step's legacy and fingerprint markers, or neither if a write fails.
  public void set(Step step) throws AgentFailure {
    MarkerNames names = MarkerNames.of(step);
    byte[] content = content(step, names).getBytes(StandardCharsets.UTF_8);
    try {
      if (ofOtherKey(names.legacy()) || ofOtherKey(names.fingerprintFile())) {
        write(keyed(names), content);
        return;
      }
      boolean legacyIsNew = MarkerNames.fits(names.legacy()) && !holds(names.legacy());
      write(names.legacy(), content);
      try {
        write(names.fingerprintFile(), content);
      } catch (IOException e) {
        if (legacyIsNew) {
          state.delete(directory + names.legacy());
        }
        throw e;
      }
    } catch (IOException e) {
      throw FailurePhase.MARKER.failure(
          "step \"%s\" is done but could not be recorded: %s"
              .formatted(step.path(), IoErrorMessages.of(e)));
    }
  }

  /// Adds the step's fingerprint marker if a run was killed after writing only the legacy one, so
  /// that upstream's 7.x agent also sees the step as done. Older agents' markers are left alone.
  public void complete(Step step) throws AgentFailure {
    MarkerNames names = MarkerNames.of(step);
    try {
      Optional<String> legacy = text(names.legacy());
      if (legacy.isPresent()
          && isOwn(legacy.get(), names)
          && !counts(names.fingerprintFile(), names)
          && !ofOtherKey(names.fingerprintFile())) {
        write(names.fingerprintFile(), legacy.get().getBytes(StandardCharsets.UTF_8));
      }
    } catch (IOException e) {
      throw FailurePhase.MARKER.failure(
          "step \"%s\" is done but could not be recorded: %s"
              .formatted(step.path(), IoErrorMessages.of(e)));
    }
  }

  private boolean isOwn(String text, MarkerNames names) {
    List<String> lines = text.lines().toList();
    return lines.contains(FINGERPRINT + names.fingerprint())
        && lines.contains(PACKAGE_KEY + packageKey);
  }

  private String keyed(MarkerNames names) {
    return names.fingerprint() + "." + packageKey + ".flag";
  }

  private boolean counts(String name, MarkerNames names) throws IOException {
    Optional<String> text = text(name);
    return text.isPresent()
        && lineIs(text.get(), FINGERPRINT, names.fingerprint())
        && ofThisKey(text.get());
  }

  private boolean ofOtherKey(String name) throws IOException {
    Optional<String> text = text(name);
    return text.isPresent() && !ofThisKey(text.get());
  }

  private boolean ofThisKey(String text) throws IOException {
    String owner = MarkerFile.field(text, PACKAGE_KEY);
    return owner.isEmpty()
        ? LastOperation.read(state, packageKey).filter(LastOperation::ignoresUnowned).isEmpty()
        : owner.equals(packageKey);
  }

  /// Whether field `name` equals `value` or is absent. Older agents' markers lack such fields.
  private static boolean lineIs(String text, String name, String value) {
    return text.lines().noneMatch(line -> line.startsWith(name) && !line.equals(name + value));
  }

  private Optional<String> text(String name) throws IOException {
    if (!MarkerNames.fits(name)) {
      return Optional.empty();
    }
    return state.read(directory + name).map(bytes -> new String(bytes, StandardCharsets.UTF_8));
  }

  private boolean holds(String name) throws IOException {
    return state.exists(directory + name);
  }

  private void write(String name, byte[] content) throws IOException {
    if (MarkerNames.fits(name)) {
      state.write(directory + name, content);
    }
  }

  private String content(Step step, MarkerNames names) {
    return MarkerFile.LAST_RUN
        + UtcTime.rfc3339(clock.instant())
        + "\nstep_always_runs: "
        + step.alwaysRuns()
        + "\n"
        + FINGERPRINT
        + names.fingerprint()
        + "\n"
        + PACKAGE_KEY
        + packageKey;
  }
}
