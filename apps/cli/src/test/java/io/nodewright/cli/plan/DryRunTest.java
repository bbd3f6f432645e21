package io.nodewright.cli.plan;

import static org.junit.jupiter.api.Assertions.assertEquals;

import org.junit.jupiter.api.Test;

class DryRunTest {
  @Test
  void omitsTheObjectFromADecodingError() {
    String prefix = " \"\" is invalid: patch: Invalid value: \"{\\\"env\\\": \\\"s3cret\\\"}\": ";
    String cause = "json: cannot unmarshal bool into Go struct field ObjectMeta.annotations";
    assertEquals(cause, DryRun.withoutObject(prefix + cause));
  }

  @Test
  void keepsAValidationError() {
    String error = "\"tune\" is invalid: spec.priority: Invalid value: \"string\": must be integer";
    assertEquals(error, DryRun.withoutObject(error));
  }
}
