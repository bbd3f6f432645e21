package io.nodewright.oci.network;

import java.io.IOException;

/// A failure to connect that a retry would not fix. The message says what to change.
public final class UnreachableServerException extends IOException {
  UnreachableServerException(String message) {
    super(message);
  }
}
