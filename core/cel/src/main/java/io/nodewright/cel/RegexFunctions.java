package io.nodewright.cel;

import static io.nodewright.cel.FunctionRegistry.STRING;

import com.google.re2j.Matcher;
import com.google.re2j.Pattern;
import com.google.re2j.PatternSyntaxException;
import dev.cel.common.types.CelType;
import dev.cel.common.types.ListType;
import dev.cel.common.types.SimpleType;
import dev.cel.runtime.CelEvaluationException;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;

/// Kubernetes' regular expression library for CEL.
final class RegexFunctions {
  /// A pattern whose [#expandedSize] reaches this is rejected without being compiled.
  static final long MAX_EXPANDED = 100_000;

  private static final String TOO_LARGE =
      "the regular expression is too large; use + or * instead of large counts";

  /// One regex token: `\Q…\E`, an escape, a character class, `{n,m}`, or any other character.
  private static final Pattern TOKEN =
      Pattern.compile(
          "(?s)\\\\Q.*?(?:\\\\E|$)|\\\\[pPx]\\{\\w*\\}|\\\\."
              + "|\\[\\^?\\]?(?:\\[:\\^?\\w+:\\]|\\\\.|[^\\]])*\\]"
              + "|\\{(?:\\d+,)?(\\d{1,4}),?\\}|.");

  private RegexFunctions() {}

  static void define(FunctionRegistry to) {
    CelType strings = ListType.create(SimpleType.STRING);
    to.member(
        "find",
        STRING,
        STRING,
        SimpleType.STRING,
        (text, regex) -> findAll(text, regex, 1).stream().findFirst().orElse(""));
    to.member("findAll", STRING, STRING, strings, (text, regex) -> findAll(text, regex, -1));
    to.declareMember("findAll", strings, SimpleType.STRING, SimpleType.STRING, SimpleType.INT);
    to.bind(
        "findAll",
        List.of(String.class, String.class, Long.class),
        args -> findAll((String) args[0], (String) args[1], (Long) args[2]));
  }

  static Pattern compile(String regex) throws CelEvaluationException {
    requireExpandable(regex);
    try {
      Pattern pattern = Pattern.compile(regex);
      if (pattern.programSize() > NodeCelEnvironment.MAX_REGEX_PROGRAM) {
        throw new CelEvaluationException(TOO_LARGE);
      }
      return pattern;
    } catch (PatternSyntaxException e) {
      throw new CelEvaluationException(String.valueOf(e.getMessage()), e);
    }
  }

  static void requireExpandable(String regex) throws CelEvaluationException {
    if (expandedSize(regex) >= MAX_EXPANDED) {
      throw new CelEvaluationException(TOO_LARGE);
    }
  }

  /// Estimates a pattern's size with repetitions such as `a{9}` expanded, up to [#MAX_EXPANDED].
  /// This must precede compiling: RE2/J expands repetitions, and nested ones could fill the heap.
  static long expandedSize(String regex) {
    Deque<Long> outer = new ArrayDeque<>();
    long size = 0;
    long last = 0;
    for (Matcher token = TOKEN.matcher(regex); token.find(); ) {
      String count = token.group(1);
      if (count != null) {
        long repeated = last * Math.max(1, Long.parseLong(count));
        size += repeated - last;
        last = repeated;
      } else if (token.group().equals("(")) {
        outer.push(size);
      } else if (token.group().equals(")") && !outer.isEmpty()) {
        last = ++size - outer.pop();
      } else {
        size++;
        last = 1;
      }
      if (size >= MAX_EXPANDED) {
        return MAX_EXPANDED;
      }
    }
    return size;
  }

  /// A negative limit means all matches.
  private static List<String> findAll(String text, String regex, long limit)
      throws CelEvaluationException {
    List<String> found = new ArrayList<>();
    Matcher matcher = compile(regex).matcher(text);
    int previousEnd = -1;
    while (found.size() != limit && matcher.find()) {
      // Skip an empty match directly after another match, as Kubernetes' Go implementation does.
      if (matcher.end() != previousEnd) {
        found.add(matcher.group());
      }
      previousEnd = matcher.end();
    }
    return found;
  }
}
