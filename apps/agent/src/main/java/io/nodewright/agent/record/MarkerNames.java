package io.nodewright.agent.record;

import io.nodewright.agent.config.PythonNotation;
import io.nodewright.agent.config.Step;
import io.nodewright.agent.json.JsonStrings;
import java.nio.charset.StandardCharsets;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Base64;
import java.util.HexFormat;
import java.util.List;

/// A step's completion marker is written under two names, one that upstream's 6.x agent reads and
/// one that 7.x reads. Both are derived from the configured arguments, before `env:` references are
/// resolved.
///
/// @param legacy the name used by upstream's 6.x agent; a `/` in its base64 part creates a
///   subdirectory
/// @param fingerprint hex SHA-256 of the path, arguments, return codes, env and on_host
/// @param fingerprintFile `<basename>-<fingerprint>.flag`
public record MarkerNames(String legacy, String fingerprint, String fingerprintFile) {

  private static final int MAX_COMPONENT = 255;

  public static MarkerNames of(Step step) {
    String configured =
        PythonNotation.texts(step.arguments()) + "_" + PythonNotation.numbers(step.returnCodes());
    String legacy = step.path() + "_" + Base64.getEncoder().encodeToString(utf8(configured));
    String fingerprint = HexFormat.of().formatHex(sha256(utf8(json(step))));
    return new MarkerNames(legacy, fingerprint, step.baseName() + "-" + fingerprint + ".flag");
  }

  /// Whether every path component fits the file system's limit. If not, the marker is not written.
  static boolean fits(String name) {
    return Arrays.stream(name.split("/", -1))
        .allMatch(component -> utf8(component).length <= MAX_COMPONENT);
  }

  private static String json(Step step) {
    List<String> arguments = new ArrayList<>();
    step.arguments().forEach(argument -> arguments.add(JsonStrings.quote(argument)));
    List<String> codes = new ArrayList<>();
    step.returnCodes().forEach(code -> codes.add(code.toString()));
    List<String> env = new ArrayList<>();
    step.env()
        .forEach(
            (name, value) -> env.add(JsonStrings.quote(name) + ":" + JsonStrings.quote(value)));
    return "{\"path\":%s,\"arguments\":[%s],\"returnCodes\":[%s],\"env\":{%s},\"onHost\":%s}"
        .formatted(
            JsonStrings.quote(step.path()),
            String.join(",", arguments),
            String.join(",", codes),
            String.join(",", env),
            step.onHost());
  }

  private static byte[] utf8(String text) {
    return text.getBytes(StandardCharsets.UTF_8);
  }

  private static byte[] sha256(byte[] content) {
    try {
      return MessageDigest.getInstance("SHA-256").digest(content);
    } catch (NoSuchAlgorithmException e) {
      throw new IllegalStateException(e);
    }
  }
}
