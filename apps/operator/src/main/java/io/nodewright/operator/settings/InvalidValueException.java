package io.nodewright.operator.settings;

final class InvalidValueException extends Exception {

  private static final long serialVersionUID = 1;

  /// @param is what is wrong with the value, such as `shorter than 1m`
  /// @param use what to use instead, such as `1m or more, e.g. 24h`
  InvalidValueException(String is, String use) {
    super("is " + is + "; use " + use);
  }

  String problem() {
    return String.valueOf(getMessage());
  }
}
