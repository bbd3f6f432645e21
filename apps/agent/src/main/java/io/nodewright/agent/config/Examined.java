package io.nodewright.agent.config;

import java.util.List;

/// The result of validating a config.json.
public sealed interface Examined {

  /// The errors and warnings, in the order found.
  List<Finding> findings();

  /// JSON pointers of duplicate keys. The last value of each was used.
  List<String> doubledKeys();

  /// The files that the document references, as far as it could be read.
  NamedFiles named();

  /// A valid config. All of its findings are warnings.
  record Fit(
      PackageConfig config, List<Finding> findings, List<String> doubledKeys, NamedFiles named)
      implements Examined {
    public Fit {
      doubledKeys = List.copyOf(doubledKeys);
      findings = List.copyOf(findings);
    }
  }

  /// A config with at least one error.
  ///
  /// @param lead a message prefix that names the failed check; may be empty
  /// @param findings the findings up to and including that check; a run reports only these
  /// @param later the findings of the remaining checks, where they could still be applied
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
