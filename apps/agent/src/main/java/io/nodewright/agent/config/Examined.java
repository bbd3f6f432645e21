package io.nodewright.agent.config;

import java.util.List;

/// What the text of a config.json turned out to be.
public sealed interface Examined {

  /// Everything that was found, in the order in which it was found.
  List<Finding> findings();

  /// JSON pointers of keys that stand twice in one object; the last one counted.
  List<String> doubledKeys();

  /// The files that it names, as far as that can be known.
  NamedFiles named();

  /// A config that may run; its findings are warnings.
  record Fit(
      PackageConfig config, List<Finding> findings, List<String> doubledKeys, NamedFiles named)
      implements Examined {
    public Fit {
      doubledKeys = List.copyOf(doubledKeys);
      findings = List.copyOf(findings);
    }
  }

  /// No config, for at least one error.
  ///
  /// @param lead which check failed, to be put before the errors; may be empty
  /// @param findings up to that check; a run tells of no more
  /// @param later what the checks after it find, as far as they can say something
  record Refused(
      String lead,
      List<Finding> findings,
      List<String> doubledKeys,
      NamedFiles named,
      List<Finding> later)
      implements Examined {
    public Refused {
      doubledKeys = List.copyOf(doubledKeys);
      findings = List.copyOf(findings);
      later = List.copyOf(later);
    }
  }
}
