package io.nodewright.agent.config;

import java.util.Locale;

/// Identifies a kind of finding independently of its wording.

public enum FindingCode {
  CONFIG_UNREADABLE,
  INVALID_JSON,
  SCHEMA_VERSION,
  DUPLICATE_KEY,
  MISSING_FIELD,
  UNKNOWN_FIELD,
  WRONG_TYPE,
  NUL_CHARACTER,
  PACKAGE_NAME,
  PACKAGE_VERSION,
  CONFIG_KEY,
  UNKNOWN_MODE,
  MISPLACED_MODE,
  NO_STEPS,
  INTERRUPT_STEPS,
  MISSING_CHECK_MODE,
  MISSING_CHECK,
  MISPLACED_UPGRADE_STEP,
  UPGRADE_ARGUMENTS,
  RETURN_CODES,
  VARIABLE_NAME,
  STEP_NAME,
  STEP_PATH,
  STEP_NOT_FOUND,
  STEP_UNREADABLE,
  STEP_NOT_A_FILE,
  NOT_EXECUTABLE,
  MISSING_SHEBANG,
  BYTE_ORDER_MARK,
  LINE_ENDINGS;

  /// The code as it appears in JSON output, such as `missing-field`.
  public String id() {
    return name().toLowerCase(Locale.ROOT).replace('_', '-');
  }
}
