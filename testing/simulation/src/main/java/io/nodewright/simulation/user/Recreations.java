package io.nodewright.simulation.user;

import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.ObjectMeta;
import io.fabric8.kubernetes.api.model.ObjectMetaBuilder;
import io.nodewright.simulation.server.ApiClient;
import io.nodewright.simulation.server.ApiFailure;
import io.nodewright.simulation.server.ApiServer;
import io.nodewright.simulation.server.Change;
import io.nodewright.simulation.server.DeleteRequest;
import io.nodewright.simulation.server.Kind;
import io.nodewright.simulation.time.EventQueue;
import java.util.HashSet;
import java.util.Set;

/// Deletes objects and creates them again under the same name, with no time in between.
final class Recreations {
  private final ApiClient client;
  private final EventQueue queue;
  private final SpecEdits specs;
  private final Set<String> awaited = new HashSet<>();

  Recreations(ApiServer server, EventQueue queue, SpecEdits specs) {
    this.client = server.as(UserActionExecutor.PERSON);
    this.queue = queue;
    this.specs = specs;
    var _ = server.subscribe(Kind.NODEWRIGHT, this::changed);
  }

  void nodeWright(String name) {
    if (client.get(Kind.NODEWRIGHT, name).isPresent()) {
      awaited.add(name);
      specs.delete(name);
    }
  }

  void replaceAll(String kindName) {
    replaceAll(
        Kind.ALL.stream().filter(each -> each.name().equals(kindName)).findFirst().orElseThrow());
  }

  private <T extends HasMetadata> void replaceAll(Kind<T> kind) {
    for (T stored : client.list(kind)) {
      ObjectMeta meta = stored.getMetadata();
      T copy = kind.copy(stored);
      copy.setMetadata(new ObjectMetaBuilder(meta).withUid(null).withResourceVersion(null).build());
      client.delete(kind, meta.getName(), DeleteRequest.PLAIN);
      client.create(kind, copy);
    }
  }

  private void changed(Change<?> change) {
    if (change.after() == null && awaited.remove(change.name())) {
      queue.soon("a NodeWright is created again", () -> create(change.name()));
    }
  }

  private void create(String name) {
    try {
      specs.create(name);
    } catch (ApiFailure refused) {
      // The webhook rejects a NodeWright whose DeploymentPolicy was deleted in the meantime.
    }
  }
}
