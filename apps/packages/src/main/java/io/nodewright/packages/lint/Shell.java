package io.nodewright.packages.lint;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/// The shells whose scripts are syntax-checked.
enum Shell {
  BASH("bash"),
  SH("sh");

  private static final Pattern FIRST_LINE =
      Pattern.compile("#! *(?:\\S*/)?(?:env +(?:-S +)?)?(?:\\S*/)?(bash|sh|dash|ash)\\b.*");
  private static final Pattern WHERE = Pattern.compile(": (?:line )?(?<line>[0-9]+): (?<what>.+)");

  private final String program;

  Shell(String program) {
    this.program = program;
  }

  String program() {
    return program;
  }

  record SyntaxError(String line, String text) {}

  /// Detects a script's shell from its shebang. A `.sh` or `.bash` file without one is assumed to
  /// be sourced by bash.
  static Optional<Shell> of(String name, String text) {
    String first = text.lines().findFirst().orElse("");
    Matcher matcher = FIRST_LINE.matcher(first.stripTrailing());
    if (matcher.matches()) {
      return Optional.of(matcher.group(1).equals("bash") ? BASH : SH);
    }
    boolean sourced = !first.startsWith("#!") && (name.endsWith(".sh") || name.endsWith(".bash"));
    return sourced ? Optional.of(BASH) : Optional.empty();
  }

  /// The script's first syntax error; empty if it parses.
  ///
  /// @throws IOException if the shell is not installed
  Optional<SyntaxError> parse(String script) throws IOException {
    Path file = Files.createTempFile("nodewright-lint", ".sh");
    try {
      return parse(Files.writeString(file, script, StandardCharsets.ISO_8859_1));
    } finally {
      Files.delete(file);
    }
  }

  private Optional<SyntaxError> parse(Path script) throws IOException {
    // With -n, bash does not run the script's `shopt -s extglob`, so enable extglob here.
    List<String> command =
        this == BASH ? List.of(program, "-O", "extglob", "-n") : List.of(program, "-n");
    ProcessBuilder builder =
        new ProcessBuilder(command).redirectInput(script.toFile()).redirectErrorStream(true);
    builder.environment().put("LC_ALL", "C"); // the output is parsed
    builder.environment().keySet().removeAll(List.of("BASH_ENV", "ENV"));
    Process process = builder.start();
    process.getOutputStream().close();
    String output = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
    try {
      if (process.waitFor() == 0) {
        return Optional.empty();
      }
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw new IOException("interrupted", e);
    }
    String line = output.lines().findFirst().orElse("does not parse");
    Matcher matcher = WHERE.matcher(line);
    return Optional.of(
        matcher.find()
            ? new SyntaxError(matcher.group("line"), matcher.group("what"))
            : new SyntaxError("", line));
  }

  /// Quotes a file name for a command that the user may paste.
  static String quote(String word) {
    return word.matches("[\\w./-]+") ? word : "'" + word.replace("'", "'\\''") + "'";
  }
}
