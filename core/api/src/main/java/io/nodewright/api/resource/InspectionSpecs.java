package io.nodewright.api.resource;

import io.nodewright.api.internal.NullDefaults;
import io.nodewright.api.v1alpha1.InterruptDefinition;
import io.nodewright.api.v1alpha1.PackageDefinition;
import io.nodewright.api.v1alpha1.RecheckSettings;
import io.nodewright.api.value.Durations;
import io.nodewright.engine.lifecycle.InspectionSettings;
import io.nodewright.engine.lifecycle.KnownSteps;
import io.nodewright.library.LibraryPackage;
import java.time.Duration;
import java.util.Optional;
import java.util.SortedSet;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/// Parses a package's `recheck`, and the `when` of its interrupts.
final class InspectionSpecs {
  private InspectionSpecs() {}

  static InspectionSettings read(String path, PackageDefinition stored, SpecProblems problems) {
    SortedSet<String> optionalKeys = new TreeSet<>();
    LibrarySpecs.configInterrupts(stored)
        .forEach(
            (key, each) -> {
              if (optional(path + ".configInterrupts." + key, each, problems)) {
                optionalKeys.add(key);
              }
            });
    RecheckSettings recheck = stored.recheck();
    boolean optional = optional(path + ".interrupt", stored.interrupt(), problems);
    return new InspectionSettings(
        optional,
        optionalKeys,
        recheck == null
            ? Duration.ZERO
            : every(path + ".recheck.every", NullDefaults.text(recheck.every()), problems),
        recheck != null
            && chosen(path + ".recheck.onDrift", recheck.onDrift(), "Report", "Repair", problems),
        false,
        optional && LibrarySpecs.find(stored).filter(LibraryPackage::judgesUninstall).isPresent(),
        LibrarySpecs.find(stored)
            // Another agent may have other steps.
            .filter(_ -> NullDefaults.text(stored.agentImageOverride()).isEmpty())
            .map(
                found ->
                    new KnownSteps(
                        found.lacks("apply"), found.lacks("upgrade"), found.answersInConfig()))
            .orElse(KnownSteps.NONE));
  }

  private static boolean optional(
      String path, @Nullable InterruptDefinition stored, SpecProblems problems) {
    return stored != null && chosen(path + ".when", stored.when(), "Always", "Required", problems);
  }

  /// Whether `word` is `other` rather than the default, `standard`. Any third value is reported as
  /// a problem.
  private static boolean chosen(
      String path, @Nullable String word, String standard, String other, SpecProblems problems) {
    if (word != null && !word.equals(standard) && !word.equals(other)) {
      problems.add(path, "\"%s\" is not valid; use %s or %s".formatted(word, standard, other));
    }
    return other.equals(word);
  }

  private static Duration every(String path, String text, SpecProblems problems) {
    Optional<Duration> every =
        Durations.parse(text)
            .filter(each -> each.compareTo(InspectionSettings.MIN_RECHECK_INTERVAL) >= 0);
    if (every.isEmpty()) {
      problems.add(
          path,
          "\"" + text + "\" is not valid; use 10s to 999999h, in the units s, m and h, e.g. 24h");
    }
    return every.orElse(Duration.ZERO);
  }
}
