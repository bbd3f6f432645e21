package io.nodewright.cli.nodes;

import com.google.re2j.Pattern;
import com.google.re2j.PatternSyntaxException;
import io.nodewright.cli.console.Failure;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;

/// Selects nodes by pattern. A pattern is an exact name if such a node exists, and otherwise a
/// regular expression that must match the whole name. The syntax is RE2, as in Go: matching takes
/// linear time, and there are no backreferences or lookarounds.
public final class NodePatterns {

  private final List<String> patterns;
  private final List<Pattern> compiled = new ArrayList<>();

  /// @throws Failure if a pattern is invalid
  public NodePatterns(List<String> patterns) {
    this.patterns = patterns.stream().map(ResourceKind.NODE::strip).toList();
    for (String each : this.patterns) {
      try {
        compiled.add(Pattern.compile("^(?:" + each + ")$"));
      } catch (PatternSyntaxException e) {
        throw new Failure("invalid node pattern \"" + each + "\": " + e.getDescription());
      }
    }
  }

  /// The result of matching.
  ///
  /// @param names the matching node names, sorted
  /// @param unmatched the patterns that matched no node, in the order given
  public record Selection(Set<String> names, List<String> unmatched) {
    public Selection {
      names = java.util.Collections.unmodifiableSet(new TreeSet<>(names));
      unmatched = List.copyOf(unmatched);
    }
  }

  /// Matches the patterns against these node names.
  public Selection choose(Set<String> nodes) {
    Set<String> names = new TreeSet<>();
    List<String> unmatched = new ArrayList<>();
    for (int i = 0; i < patterns.size(); i++) {
      Set<String> hits = hits(patterns.get(i), compiled.get(i), nodes);
      if (hits.isEmpty()) {
        unmatched.add(patterns.get(i));
      }
      names.addAll(hits);
    }
    return new Selection(names, unmatched);
  }

  /// Like [#choose], but fails if any pattern matches no node. Used by commands that modify nodes.
  public Set<String> chooseAll(Set<String> nodes) {
    Selection chosen = choose(nodes);
    if (!chosen.unmatched().isEmpty()) {
      throw new Failure("no node matches \"" + chosen.unmatched().getFirst() + "\"");
    }
    return chosen.names();
  }

  private static Set<String> hits(String text, Pattern pattern, Set<String> nodes) {
    if (nodes.contains(text)) {
      return Set.of(text);
    }
    Set<String> hits = new TreeSet<>();
    for (String node : nodes) {
      if (pattern.matches(node)) {
        hits.add(node);
      }
    }
    return hits;
  }
}
