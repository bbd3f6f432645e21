package io.nodewright.agent.record;

import io.nodewright.agent.config.PackageConfig;
import io.nodewright.agent.config.Step;
import io.nodewright.agent.host.StateTree;
import io.nodewright.agent.report.AgentFailure;
import io.nodewright.agent.report.Causes;
import io.nodewright.agent.report.Phase;
import io.nodewright.agent.report.UtcTime;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.time.InstantSource;
import java.util.List;
import java.util.Optional;

/// The completion markers of one package version, in `flags/<PKG>/<VER>`. They are shared with
/// agents of the 6.x and 7.x lines, whose markers lack the lines that name fingerprint and package
/// key. If another key that uses the same package version has the shared names, a step gets one
/// marker with the key in its name instead.
public final class Markers {

  private static final String FINGERPRINT = "fingerprint: ";
  private static final String PACKAGE_KEY = MarkerFile.PACKAGE_KEY;

  private final StateTree state;
  private final String directory;
  private final String packageKey;
  private final InstantSource clock;

  /// The markers of that package version.
  ///
  /// @param packageKey KEY; two keys may share one package name and version
  public Markers(StateTree state, PackageConfig config, String packageKey, InstantSource clock) {
    this.state = state;
    this.directory = "flags/" + config.name() + "/" + config.version() + "/";
    this.packageKey = packageKey;
    this.clock = clock;
  }

  /// Whether the step is recorded as done, by either marker.
  ///
  /// @throws AgentFailure when something that is no marker is in a marker's place
  public boolean present(Step step) throws AgentFailure {
    MarkerNames names = MarkerNames.of(step);
    try {
      boolean legacy = counts(names.legacy(), names);
      return counts(names.fingerprintFile(), names) || legacy || counts(keyed(names), names);
    } catch (IOException e) {
      throw Phase.MARKER.failure(Causes.of(e));
    }
  }

  /// Records the step as done, under both names or not at all.
  ///
  /// @throws AgentFailure when it is done but could not be recorded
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
      throw Phase.MARKER.failure(
          "step \"%s\" is done but could not be recorded: %s".formatted(step.path(), Causes.of(e)));
    }
  }

  /// Writes the marker that a run which was killed between its two did not come to: an agent of the
  /// 7.x line looks at one of them only. What an older agent left stays as it is.
  ///
  /// @throws AgentFailure when it could not be written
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
      throw Phase.MARKER.failure(
          "step \"%s\" is done but could not be recorded: %s".formatted(step.path(), Causes.of(e)));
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
        ? LastStart.read(state, packageKey).filter(LastStart::ignoresUnowned).isEmpty()
        : owner.equals(packageKey);
  }

  /// Whether the line has that value; an older agent's marker has no such line and counts.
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
    return state.holds(directory + name);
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
