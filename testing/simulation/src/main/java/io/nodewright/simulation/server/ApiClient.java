package io.nodewright.simulation.server;

import io.fabric8.kubernetes.api.model.HasMetadata;
import java.util.List;
import java.util.Optional;
import java.util.function.UnaryOperator;

/// A named client of the simulated API server. Every operation completes immediately.
public final class ApiClient {

  private final ApiServer server;
  private final WriteOperations writes;
  private final String who;

  ApiClient(ApiServer server, WriteOperations writes, String who) {
    this.server = server;
    this.writes = writes;
    this.who = who;
  }

  public String who() {
    return who;
  }

  public <T extends HasMetadata> Optional<T> get(Kind<T> kind, String name) {
    return server.get(kind, name);
  }

  /// All objects of a kind, sorted by name.
  public <T extends HasMetadata> List<T> list(Kind<T> kind) {
    return server.list(kind);
  }

  /// Creates an object and assigns its UID, resourceVersion and timestamps. The status of a Job,
  /// Pod or NodeWright is reset.
  ///
  /// @return the stored object
  /// @throws ApiFailure 409 if the name is taken, 422 if the object is invalid, 403 if admission
  ///   rejects it
  public <T extends HasMetadata> T create(Kind<T> kind, T object) {
    return writes.create(who, kind, object);
  }

  /// Applies a serialized patch.
  ///
  /// @return the stored object
  /// @throws ApiFailure 404; 409 if a merge patch has another resourceVersion; 422 if a JSON Patch
  ///   does not apply or the result is invalid; 403 if admission rejects it
  /// @throws IllegalStateException if the patch touches a field that is not simulated
  public <T extends HasMetadata> T patch(
      Kind<T> kind, String name, PatchKind form, String body, ObjectPart part) {
    return writes.patch(who, kind, name, form, body, part);
  }

  /// Updates an object without preconditions. Simulated controllers and users call this instead of
  /// building a patch.
  ///
  /// @param change receives a shallow copy and may mutate its metadata. It must replace the spec or
  ///   status instead of mutating them, because they are shared with the stored object.
  /// @throws ApiFailure 404, 422 or 403
  public <T extends HasMetadata> T edit(
      Kind<T> kind, String name, ObjectPart part, UnaryOperator<T> change) {
    return writes.edit(who, kind, name, part, change);
  }

  /// Replaces an object (PUT).
  ///
  /// @throws ApiFailure 409 if its resourceVersion is outdated; 404, 422 or 403
  public <T extends HasMetadata> T replace(Kind<T> kind, T object, ObjectPart part) {
    return writes.replace(who, kind, object, part);
  }

  /// Deletes an object.
  ///
  /// @return the object if finalizers or a grace period keep it; empty if it is gone
  /// @throws ApiFailure 404; 409 if the UID precondition fails
  public <T extends HasMetadata> Optional<T> delete(
      Kind<T> kind, String name, DeleteRequest deletion) {
    return writes.delete(who, kind, name, deletion);
  }

  public void event(String regardingKind, String regarding, String reason, String action) {
    server.events().record(regardingKind, regarding, reason, action);
  }
}
