package io.nodewright.cli.cluster;

import io.nodewright.cli.console.Failure;

/// An API request that was rejected or got no response.
public final class ApiFailure extends Failure {

  private static final long serialVersionUID = 1L;
  private static final int NO_RESPONSE = 0;
  private final int code;
  private final boolean hasStatus;

  ApiFailure(int code, String message) {
    super(message);
    this.code = code;
    this.hasStatus = true;
  }

  /// For a response without a Status message, such as a gateway's error page.
  ApiFailure(int code) {
    super("the API server returned " + code);
    this.code = code;
    this.hasStatus = false;
  }

  static ApiFailure noResponse(String message) {
    return new ApiFailure(NO_RESPONSE, message);
  }

  /// Whether the request may succeed later as it is. That includes a 401, which a server also sends
  /// while its identity provider is down, and the plain 404 of a gateway or a starting server.
  public boolean temporary() {
    return code == NO_RESPONSE
        || code == 401
        || code == 408
        || code == 429
        || code >= 500
        || (notFound() && !hasStatus);
  }

  int code() {
    return code;
  }

  boolean badRequest() {
    return code == 400;
  }

  public boolean notFound() {
    return code == 404;
  }

  /// Whether the response was 409 Conflict: the object has changed since it was read.
  public boolean conflict() {
    return code == 409;
  }

  public boolean forbidden() {
    return code == 403;
  }

  /// Whether the response was 410 Gone: the resourceVersion or continue token is too old, so the
  /// caller must list again.
  public boolean expired() {
    return code == 410;
  }
}
