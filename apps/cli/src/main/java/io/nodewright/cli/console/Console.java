package io.nodewright.cli.console;

import java.io.BufferedReader;
import java.io.IOException;
import java.io.PrintStream;
import java.util.Locale;
import java.util.regex.Pattern;

/// Standard input, output and error. Stdout carries only results; all messages go to stderr.
public final class Console {

  /// Control characters other than tab and newline, and bidirectional overrides.
  private static final Pattern UNSAFE =
      Pattern.compile("[\\x00-\\x08\\x0b-\\x1f\\x7f-\\x9f\\x{202a}-\\x{202e}\\x{2066}-\\x{2069}]");

  private final PrintStream out;
  private final PrintStream err;
  private final BufferedReader in;
  private boolean verbose;

  /// @param out may be buffered; this class flushes it
  public Console(PrintStream out, PrintStream err, BufferedReader in) {
    this.out = out;
    this.err = err;
    this.in = in;
  }

  public void enableVerbose() {
    verbose = true;
  }

  public boolean verbose() {
    return verbose;
  }

  /// Prints a line to stdout.
  public synchronized void result(String line) {
    out.print(escape(line));
    out.print('\n');
  }

  /// Prints text to stdout without adding a newline.
  public synchronized void text(String text) {
    out.print(escape(text));
  }

  /// Prints the user's own text unchanged, including control characters.
  public synchronized void verbatim(String text) {
    out.print(text);
  }

  public synchronized void flush() {
    out.flush();
    err.flush();
  }

  /// Flushes stdout.
  ///
  /// @return false if the reader has closed the pipe, as with `| head -1`
  public synchronized boolean stdoutOpen() {
    return !out.checkError();
  }

  /// Prints a line to stderr.
  public synchronized void info(String line) {
    out.flush();
    err.print(escape(line));
    err.print('\n');
    err.flush();
  }

  public void error(String line) {
    info("Error: " + line);
  }

  public void warning(String line) {
    info("Warning: " + line);
  }

  public void note(String line) {
    info("Note: " + line);
  }

  /// Prints a line to stderr, only with `--verbose`.
  public void detail(String line) {
    if (verbose) {
      info(line);
    }
  }

  /// Prompts for confirmation.
  ///
  /// @throws ExitException with exit code 0 if the user declines
  /// @throws Failure if stdin is closed
  public void confirm() {
    out.flush();
    err.print("Continue? [y/N]: ");
    err.flush();
    String answer = readAnswer();
    if (!answer.equals("y") && !answer.equals("yes")) {
      info("Aborted");
      throw new ExitException(0);
    }
  }

  /// Prompts for a line of input.
  ///
  /// @param question without trailing punctuation
  /// @param defaultValue the default, returned for an empty line or a closed stdin
  public String prompt(String question, String defaultValue) {
    out.flush();
    err.print(question + " [" + defaultValue + "]: ");
    err.flush();
    try {
      String line = in.readLine();
      if (line == null) {
        info(""); // ends the prompt's line
        return defaultValue;
      }
      return line.isBlank() ? defaultValue : line.strip();
    } catch (IOException e) {
      detail("stdin cannot be read: " + e.getMessage());
      return defaultValue;
    }
  }

  private String readAnswer() {
    try {
      String line = in.readLine();
      if (line != null) {
        return line.strip().toLowerCase(Locale.ROOT);
      }
    } catch (IOException e) {
      detail("stdin cannot be read: " + e.getMessage());
    }
    info(""); // ends the prompt's line
    throw new Failure("confirmation required: run again with --confirm");
  }

  /// Escapes control characters, so that text from the cluster or a package cannot control the
  /// terminal. The escapes are valid in JSON and YAML strings, so such output keeps its meaning.
  private static String escape(String text) {
    return UNSAFE
        .matcher(text)
        .replaceAll(found -> "\\\\u%04x".formatted((int) found.group().charAt(0)));
  }
}
