package io.nodewright.agent.config;

import java.util.List;

/// The result of validating a config.json.
public sealed interface ConfigValidation {

  /// The errors and warnings, in the order found.
  List<Finding> findings();

  /// JSON pointers of duplicate keys. The last value of each was used.
  List<String> doubledKeys();

  /// The files that the document references, as far as it could be read.
  ReferencedFiles named();

  /// A valid config. All of its findings are warnings.
  record Valid(
      PackageConfig config, List<Finding> findings, List<String> doubledKeys, ReferencedFiles named)
      implements ConfigValidation {
    public Valid {
      doubledKeys = List.copyOf(doubledKeys);
      findings = List.copyOf(findings);
    }
  }

  /// A config with at least one error.
  ///
  /// @param messagePrefix names the validation phase that failed, such as the schema; may be empty
  /// @param findings the findings up to and including that phase; a run reports only these
  /// @param later the findings of the remaining phases; only `validate` reports these
  record Invalid(
      String messagePrefix,
      List<Finding> findings,
      List<String> doubledKeys,
      ReferencedFiles named,
      List<Finding> later)
      implements ConfigValidation {
    public Invalid {
      doubledKeys = List.copyOf(doubledKeys);
      findings = List.copyOf(findings);
      later = List.copyOf(later);
    }
  }
}
