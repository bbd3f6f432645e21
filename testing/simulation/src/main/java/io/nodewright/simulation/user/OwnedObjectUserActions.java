package io.nodewright.simulation.user;

import io.fabric8.kubernetes.api.model.ConfigMap;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.ObjectMetaBuilder;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.batch.v1.Job;
import io.fabric8.kubernetes.api.model.batch.v1.JobBuilder;
import io.fabric8.kubernetes.api.model.batch.v1.JobSpec;
import io.nodewright.api.Keys;
import io.nodewright.api.Names;
import io.nodewright.api.internal.NullDefaults;
import io.nodewright.api.v1alpha1.NodeWright;
import io.nodewright.api.v1alpha1.PackageDefinition;
import io.nodewright.engine.lifecycle.JobKey;
import io.nodewright.engine.lifecycle.PackageRef;
import io.nodewright.engine.lifecycle.Stage;
import io.nodewright.simulation.controller.Disruptions;
import io.nodewright.simulation.scenario.UserAction;
import io.nodewright.simulation.server.ApiClient;
import io.nodewright.simulation.server.ApiServer;
import io.nodewright.simulation.server.DeleteRequest;
import io.nodewright.simulation.server.Kind;
import io.nodewright.simulation.server.ObjectPart;
import io.nodewright.simulation.server.ShallowCopies;
import io.nodewright.simulation.time.EventQueue;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

final class OwnedObjectUserActions {

  private static final Duration STUCK = Duration.ofSeconds(45);

  private final ApiClient client;
  private final EventQueue queue;
  private final List<String> foreign = new ArrayList<>();

  OwnedObjectUserActions(ApiServer server, EventQueue queue) {
    this.client = server.as(UserActionExecutor.PERSON);
    this.queue = queue;
  }

  void deleteJob(String node, String nodeWright) {
    jobs(node, nodeWright)
        .reduce((_, last) -> last)
        .ifPresent(job -> client.delete(Kind.JOB, name(job), DeleteRequest.PLAIN));
  }

  void suspendJob(String node, String nodeWright) {
    jobs(node, nodeWright)
        .toList()
        .forEach(
            job ->
                client.edit(
                    Kind.JOB,
                    name(job),
                    ObjectPart.OBJECT,
                    stored -> {
                      JobSpec spec = ShallowCopies.copy(stored.getSpec());
                      spec.setSuspend(true);
                      stored.setSpec(spec);
                      return stored;
                    }));
  }

  void removeMarker(String node, String nodeWright) {
    jobs(node, nodeWright)
        .filter(
            job ->
                NullDefaults.map(job.getMetadata().getAnnotations())
                    .containsKey(Keys.STATE_RECORDED))
        .toList()
        .forEach(
            job ->
                client.edit(
                    Kind.JOB,
                    name(job),
                    ObjectPart.OBJECT,
                    stored -> {
                      Map<String, String> annotations =
                          new HashMap<>(stored.getMetadata().getAnnotations());
                      annotations.remove(Keys.STATE_RECORDED);
                      stored.getMetadata().setAnnotations(annotations);
                      return stored;
                    }));
  }

  void deletePod(String node, String nodeWright) {
    pod(node, nodeWright)
        .ifPresent(
            pod -> client.delete(Kind.POD, pod.getMetadata().getName(), DeleteRequest.PLAIN));
  }

  void evictPod(String node, String nodeWright) {
    pod(node, nodeWright)
        .ifPresent(pod -> Disruptions.evict(client, pod.getMetadata().getName(), queue.now()));
  }

  void deleteConfigMap(String nodeWright, String name) {
    configMap(nodeWright, name)
        .ifPresent(
            map ->
                client.delete(Kind.CONFIG_MAP, map.getMetadata().getName(), DeleteRequest.PLAIN));
  }

  void editConfigMap(String nodeWright, String name) {
    configMap(nodeWright, name)
        .ifPresent(
            map ->
                client.edit(
                    Kind.CONFIG_MAP,
                    map.getMetadata().getName(),
                    ObjectPart.OBJECT,
                    stored -> {
                      Map<String, String> data = new TreeMap<>(NullDefaults.map(stored.getData()));
                      data.put("a.conf", "by hand");
                      stored.setData(data);
                      return stored;
                    }));
  }

  void removeLabels() {
    client.list(Kind.CONFIG_MAP).forEach(each -> removeLabels(Kind.CONFIG_MAP, each));
    client
        .list(Kind.CONTROLLER_REVISION)
        .forEach(each -> removeLabels(Kind.CONTROLLER_REVISION, each));
    client.list(Kind.JOB).stream()
        .filter(job -> job.getStatus().getCompletionTime() != null)
        .forEach(job -> removeLabels(Kind.JOB, job));
  }

  private <T extends HasMetadata> void removeLabels(Kind<T> kind, T object) {
    client.edit(
        kind,
        object.getMetadata().getName(),
        ObjectPart.OBJECT,
        stored -> {
          stored.getMetadata().setLabels(Map.of());
          return stored;
        });
  }

  void takeJobName(UserAction.CreateNameClashingJob take) {
    Optional<PackageRef> ref = ref(take.nodeWright(), take.name());
    if (ref.isEmpty()) {
      return;
    }
    String name =
        Names.packageJob(
            new JobKey(
                take.nodeWright(), ref.get(), Stage.of(take.stage()).orElseThrow(), take.node()));
    client.create(
        Kind.JOB,
        new JobBuilder()
            .withMetadata(new ObjectMetaBuilder().withName(name).build())
            .withNewSpec()
            .withSuspend(true)
            .withBackoffLimit(6)
            .withCompletions(1)
            .withParallelism(1)
            .withNewTemplate()
            .withNewSpec()
            .withRestartPolicy("Never")
            .addNewContainer()
            .withName("theirs")
            .withImage("example/theirs")
            .endContainer()
            .endSpec()
            .endTemplate()
            .endSpec()
            .build());
    foreign.add(name);
  }

  void deleteConflictingJobs() {
    foreign.forEach(
        name -> {
          if (client.get(Kind.JOB, name).isPresent()) {
            client.delete(Kind.JOB, name, DeleteRequest.PLAIN);
          }
        });
    foreign.clear();
  }

  /// Deletes the unrelated Jobs that occupy the operator's Job names, and force-deletes stuck Pods.
  void recover() {
    deleteConflictingJobs();
    forceStuckPods();
  }

  private void forceStuckPods() {
    for (Pod pod : client.list(Kind.POD)) {
      if (pod.getMetadata().getDeletionTimestamp() != null) {
        String name = pod.getMetadata().getName();
        String uid = pod.getMetadata().getUid();
        queue.after(
            STUCK,
            "a stuck Pod is force-deleted",
            () -> {
              boolean still =
                  client
                      .get(Kind.POD, name)
                      .filter(now -> now.getMetadata().getUid().equals(uid))
                      .isPresent();
              if (still) {
                client.delete(Kind.POD, name, DeleteRequest.of(uid).withGrace(0));
              }
            });
      }
    }
  }

  private java.util.stream.Stream<Job> jobs(String node, String nodeWright) {
    return client.list(Kind.JOB).stream()
        .filter(
            job ->
                nodeWright.equals(NullDefaults.map(job.getMetadata().getLabels()).get(Keys.NAME)))
        .filter(job -> node.equals(job.getSpec().getTemplate().getSpec().getNodeName()))
        .sorted(java.util.Comparator.comparing(job -> job.getMetadata().getCreationTimestamp()));
  }

  private Optional<Pod> pod(String node, String nodeWright) {
    return client.list(Kind.POD).stream()
        .filter(
            pod ->
                nodeWright.equals(NullDefaults.map(pod.getMetadata().getLabels()).get(Keys.NAME)))
        .filter(pod -> node.equals(pod.getSpec().getNodeName()))
        .reduce((_, last) -> last);
  }

  private Optional<ConfigMap> configMap(String nodeWright, String name) {
    return ref(nodeWright, name)
        .flatMap(ref -> client.get(Kind.CONFIG_MAP, Names.packageConfigMap(nodeWright, ref)));
  }

  private Optional<PackageRef> ref(String nodeWright, String name) {
    Optional<NodeWright> found = client.get(Kind.NODEWRIGHT, nodeWright);
    PackageDefinition of =
        found.map(each -> NullDefaults.map(each.getSpec().packages()).get(name)).orElse(null);
    return of == null || of.version() == null
        ? Optional.empty()
        : Optional.of(new PackageRef(name, of.version()));
  }

  private static String name(Job job) {
    return job.getMetadata().getName();
  }
}
