package io.nodewright.cel;

import static io.nodewright.cel.FunctionRegistry.BOOL;
import static io.nodewright.cel.FunctionRegistry.STRING;

import dev.cel.common.types.OpaqueType;
import dev.cel.common.types.SimpleType;
import dev.cel.runtime.CelEvaluationException;
import io.nodewright.engine.lifecycle.Version;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/// Kubernetes' semantic version library for CEL.
final class SemverFunctions {
  static final FunctionRegistry.Type<Semver> SEMVER =
      new FunctionRegistry.Type<>(OpaqueType.create("Semver"), Semver.class);

  private static final int MAX_LENGTH = 256;

  /// Each number has at most 18 digits, so that it fits CEL's 64-bit int.
  private static final Pattern STRICT =
      Pattern.compile("(\\d{1,18})\\.(\\d{1,18})\\.(\\d{1,18})([-+].*)?");

  private static final Pattern LOOSE =
      Pattern.compile("v?0*(\\d+)(?:\\.0*(\\d+)(?:\\.0*(\\d+)([-+].*)?)?)?");

  record Semver(long major, long minor, long patch, Version precedence)
      implements Comparable<Semver> {
    @Override
    public int compareTo(Semver other) {
      return precedence.compareTo(other.precedence);
    }
  }

  private SemverFunctions() {}

  static void define(FunctionRegistry to) {
    to.global("semver", STRING, SEMVER.cel(), SemverFunctions::semver);
    to.global(
        "semver", STRING, BOOL, SEMVER.cel(), (text, fix) -> semver(fix ? normalize(text) : text));
    to.global("isSemver", STRING, SimpleType.BOOL, text -> parse(text).isPresent());
    to.global(
        "isSemver",
        STRING,
        BOOL,
        SimpleType.BOOL,
        (text, fix) -> parse(fix ? normalize(text) : text).isPresent());
    to.member("major", SEMVER, SimpleType.INT, Semver::major);
    to.member("minor", SEMVER, SimpleType.INT, Semver::minor);
    to.member("patch", SEMVER, SimpleType.INT, Semver::patch);
    to.comparisons(SEMVER);
  }

  static Semver semver(String text) throws CelEvaluationException {
    Optional<Semver> version = parse(text);
    if (version.isEmpty()) {
      throw new CelEvaluationException(
          NodeFieldReadTracker.quote(text)
              + " is not a semantic version"
              + (parse(normalize(text)).isPresent()
                  ? " (use semver(text, true) to normalize it)"
                  : " such as 1.2.3"));
    }
    return version.get();
  }

  /// Drops a leading `v` and leading zeros, and adds a missing minor or patch number.
  static String normalize(String text) {
    Matcher parts = LOOSE.matcher(text);
    if (text.length() > MAX_LENGTH || !parts.matches()) {
      return text;
    }
    return "%s.%s.%s%s"
        .formatted(parts.group(1), group(parts, 2, "0"), group(parts, 3, "0"), group(parts, 4, ""));
  }

  private static String group(Matcher parts, int number, String absent) {
    return parts.start(number) < 0 ? absent : parts.group(number);
  }

  private static Optional<Semver> parse(String text) {
    Matcher parts = STRICT.matcher(text);
    if (text.length() > MAX_LENGTH || !parts.matches()) {
      return Optional.empty();
    }
    return Version.parse(text)
        .map(
            version ->
                new Semver(
                    Long.parseLong(parts.group(1)),
                    Long.parseLong(parts.group(2)),
                    Long.parseLong(parts.group(3)),
                    version));
  }
}
