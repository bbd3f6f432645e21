package io.nodewright.masking;

import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/// The strings that reveal a value: its lines, the credentials in them, and their encodings.
public final class SensitiveForms {

  /// Shorter parts of a Secret, such as a line with only `{`, would match unrelated text.
  static final int MIN_SECRET = 4;

  private static final int MIN_SETTING = 6;

  private static final Pattern CREDENTIAL =
      Pattern.compile(
          "(?i)pass|pwd|secret|token|key|cred|licen[cs]e|auth|cookie|(?<![a-z])(?:login|pin|psk)(?![a-z])");

  /// The value is in a lookahead, so that an assignment inside it is found too.
  private static final Pattern ASSIGNMENT =
      Pattern.compile(
          """
          (?<![\\w.-])([\\w.-]{1,64}+) ["']? \\h*+ [=:>] \\h*+
          (?= "((?:[^"\\\\]++|\\\\.)*+)" | '([^']*+)' | ([^\\s"',;&<]{1,4096}+) )
          """,
          Pattern.COMMENTS);

  /// A credential that follows its name, as in `.netrc` or on a command line.
  private static final Pattern ARGUMENT =
      Pattern.compile(
          "(?i)(?:passw(?:or)?d|passphrase|pw|secret|token|key|bearer|\\bbasic)\\h++[\"']?([^\\s\"'=:]++)");

  /// The password in curl's `--user`.
  private static final Pattern USER_OPTION =
      Pattern.compile(
          "\\h(?:-[a-zA-Z]{0,8}[uU]|--(?:proxy-)?user)[\\h=]*+[\"']?[^\\s:]{1,256}+:([^\\s\"']++)");

  /// A whole line such as `user:password`, or one of `.pgpass`.
  private static final Pattern LAST_OF_COLON_FIELDS =
      Pattern.compile("^(?:[^\\s:]++:){1,4}+([^\\s:/]\\S*+)$");

  private static final Pattern URL_PASSWORD = Pattern.compile("://[^\\s/:]*+:([^\\s\"']{1,512})@");
  private static final Pattern FIELD_SEPARATOR =
      Pattern.compile("[\\s\"'`=:,;@&<>(){}\\[\\]\\\\]+");
  private static final Pattern WORD_SEPARATOR = Pattern.compile("[\\s./=:,_-]+");
  private static final Pattern WORD_OR_NUMBER =
      Pattern.compile("\\p{Lu}?\\p{Ll}{0,14}|\\p{Lu}{1,8}|[0-9]{1,3}");

  private static final Pattern VERSION = Pattern.compile("v[0-9]{1,3}(?:\\.[0-9]{1,3}){1,2}");

  private SensitiveForms() {}

  /// The forms of a Secret's value. Of its fields, only ordinary words that it does not call a
  /// credential are left out.
  public static Stream<String> ofSecret(String value) {
    return withEncodings(
        secretParts(value).flatMap(part -> Stream.concat(Stream.of(part), decodedParts(part))),
        MIN_SECRET);
  }

  /// The forms of a variable or config file. A line of ordinary words and small numbers is left
  /// out, unless the line or `name` suggests a credential.
  public static Stream<String> ofSetting(String name, String value) {
    Stream<String> parts =
        lines(value)
            .filter(
                line ->
                    CREDENTIAL.matcher(name + " " + line).find()
                        || !(ordinary(line) || VERSION.matcher(line).matches()))
            .flatMap(line -> Stream.concat(Stream.of(line), credentials(line)));
    return withEncodings(parts, MIN_SETTING);
  }

  /// Only what looks like a credential in a config file, for text whose purpose is to show that
  /// file.
  public static Stream<String> ofCredentials(String name, String value) {
    return (CREDENTIAL.matcher(name).find() || value.contains("PRIVATE KEY")
            ? lines(value)
            : lines(value)
                .flatMap(
                    line ->
                        Stream.concat(
                            credentials(line),
                            ARGUMENT.matcher(line).results().map(each -> each.group(1)))))
        .filter(part -> part.length() >= MIN_SECRET);
  }

  private static Stream<String> secretParts(String value) {
    return lines(value)
        // A key of YAML, such as `users:`.
        .filter(line -> !line.endsWith(":") || !ordinary(line) || line.equals(value.strip()))
        .flatMap(
            line ->
                Stream.of(
                        Stream.of(line),
                        credentials(line),
                        ARGUMENT.matcher(line).results().map(each -> each.group(1)),
                        FIELD_SEPARATOR.splitAsStream(line).filter(field -> !ordinary(field)))
                    .flatMap(parts -> parts));
  }

  /// What a step gets by decoding a field, such as the `user:password` in a registry's `auth`.
  private static Stream<String> decodedParts(String part) {
    return Encodings.fromBase64(part).stream()
        .flatMap(
            text -> Stream.concat(secretParts(text), lines(text.substring(text.indexOf(':') + 1))));
  }

  /// The values that the line assigns to a credential's name, and the passwords that it has by
  /// position.
  private static Stream<String> credentials(String line) {
    Stream<String> assigned =
        ASSIGNMENT
            .matcher(line)
            .results()
            .filter(each -> CREDENTIAL.matcher(each.group(1)).find())
            .flatMap(SensitiveForms::assignedValue);
    Stream<String> inUrls =
        URL_PASSWORD
            .matcher(line)
            .results()
            .flatMap(each -> Stream.of(each.group(1), Encodings.fromUrl(each.group(1))));
    Stream<String> last =
        Stream.of(LAST_OF_COLON_FIELDS, USER_OPTION)
            .flatMap(pattern -> pattern.matcher(line).results())
            .map(each -> each.group(1));
    return Stream.of(assigned, inUrls, last).flatMap(parts -> parts);
  }

  private static Stream<String> assignedValue(MatchResult assignment) {
    return assignment.group(2) != null
        ? lines(Encodings.fromJson(assignment.group(2)))
        : Stream.of(assignment.group(assignment.group(3) != null ? 3 : 4));
  }

  private static Stream<String> withEncodings(Stream<String> parts, int minLength) {
    return parts
        .filter(part -> part.length() >= minLength)
        // Masking these would hide annotations such as pause.
        .filter(part -> !part.equals("true") && !part.equals("false"))
        .distinct()
        .flatMap(Encodings::of)
        .distinct();
  }

  private static Stream<String> lines(String text) {
    return text.lines().map(String::strip);
  }

  private static boolean ordinary(String text) {
    return WORD_SEPARATOR.splitAsStream(text).allMatch(WORD_OR_NUMBER.asMatchPredicate());
  }
}
