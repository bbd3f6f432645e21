package io.nodewright.api.resource;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.fabric8.kubernetes.api.model.apps.ControllerRevision;
import io.nodewright.api.Yaml;
import io.nodewright.api.internal.NullDefaults;
import io.nodewright.api.v1alpha1.NodeWright;
import io.nodewright.engine.action.Action;
import io.nodewright.engine.revision.RevisionState;
import io.nodewright.engine.revision.RevisionView;
import io.nodewright.engine.snapshot.NodeWrightView;
import java.time.Instant;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;

/// The stored format of a revision. Later releases must read it, and compute the same ID.
class ControllerRevisionsTest {
  private static final String ID = "78fc439ca71c757e";
  private static final RevisionState STATE =
      new RevisionState(
          3,
          Instant.parse("2026-03-04T10:00:00Z"),
          Instant.parse("2026-03-04T11:00:00Z"),
          RevisionState.Result.ROLLED_BACK,
          5,
          1,
          2,
          1,
          "25%",
          "it failed");

  private final NodeWright nodeWright =
      Yaml.read(
          NodeWright.class,
          """
          metadata: {name: nw, uid: u}
          spec:
            packages:
              base: {version: 1.0.0, image: r/base}
              app:
                version: 2.0.0
                image: r/app
                containerSHA: sha256:ab
                agentImageOverride: r/agent:1
                interrupt: {type: service, services: [a, b]}
                dependsOn: {base: 1.0.0}
                configMap: {a.conf: "a < b"}
                configInterrupts: {"*.conf": {type: reboot}}
                env: [{name: A, value: b}, {name: S, valueFrom: {secretKeyRef: {name: s, key: k}}}]
                resources: {cpuRequest: 100m, cpuLimit: 1, memoryRequest: 64Mi, memoryLimit: 1Gi}
                gracefulShutdown: 30s
                stageTimeout: 5m
                uninstall: {enabled: true, apply: true}
          """);
  private final NodeWrightView owner = NodeWrightViews.of(nodeWright);

  @Test
  void aRevisionIsReadBackAsItWasWritten() {
    RevisionView read = ControllerRevisions.view(built()).orElseThrow();

    assertEquals(owner.spec().packages(), read.packages());
    assertEquals(STATE, read.state());
    assertEquals(ID, read.id());
  }

  @Test
  void aStoredRevisionIsRead() {
    ControllerRevision stored =
        Yaml.read(
            ControllerRevision.class,
            """
            metadata:
              name: nw-1
              labels: {nodewright.nvidia.com/name: nw}
              annotations:
                nodewright.nvidia.com/rollout: '{"sequence":3,"started":"2026-03-04T10:00:00Z",
                  "ended":"2026-03-04T11:00:00Z","result":"RolledBack","nodes":5,"failedNodes":1,
                  "completed":2,"baseline":1,"approved":"25%","cause":"it failed"}'
            revision: 2
            data:
              packages.json.gz: H4sIAAAAAAACA6tWSkosTlWyqlbKzE1MBzKUivTBIjpKZalFxZn5eUAhQz0DPQOl2loAw/o2PS0AAAA=
            """);

    RevisionView read = ControllerRevisions.view(stored).orElseThrow();

    assertEquals(STATE, read.state());
    assertEquals("base|1.0.0", read.packages().firstEntry().getValue().ref().key());
  }

  @Test
  void damagedDataIsNotARevision() {
    ControllerRevision damaged = built();
    damaged.setData(Map.of("packages.json.gz", "AAAA"));

    assertEquals(Optional.empty(), ControllerRevisions.view(damaged));
  }

  private ControllerRevision built() {
    return ControllerRevisions.build(
        new Action.CreateRevision(owner, ID, 2, STATE),
        NullDefaults.map(nodeWright.getSpec().packages()),
        "ns");
  }
}
