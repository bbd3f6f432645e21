package io.nodewright.systemtest.compatibility;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.nodewright.api.Keys;
import io.nodewright.api.node.NodeStates;
import io.nodewright.api.node.NodeViews;
import io.nodewright.engine.lifecycle.NodeState;
import io.nodewright.engine.lifecycle.PackageRecord;
import io.nodewright.engine.lifecycle.PackageRef;
import io.nodewright.engine.lifecycle.Stage;
import io.nodewright.engine.lifecycle.StageState;
import io.nodewright.engine.snapshot.NodeView;
import io.nodewright.sandbox.ChartRelease;
import io.nodewright.sandbox.ConflictRetryingEdits;
import io.nodewright.sandbox.OperatorProcess;
import io.nodewright.sandbox.Sandbox;
import io.nodewright.sandbox.SandboxOptions;
import io.nodewright.sandbox.TestFolder;
import io.nodewright.sandbox.process.Await;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/// Release 82773312 records the failure of a shared interrupt only for the first package. After an
/// upgrade, each remedy must work for the second. Each remedy has its own NodeWright and node.
@Tag("slow")
@Tag("sandbox")
class SharedInterruptUpgradeTest {

  private static final Duration TIMEOUT = Duration.ofMinutes(5);
  private static final String PINNED_AGENT = "controllerManager.manager.agent.tag=pinned";
  private static final Predicate<String> INTERRUPT = name -> name.contains("-interrupt-");
  private static final PackageRef SECOND = new PackageRef("second", "1.0.0");

  private final TestFolder folder = new TestFolder();
  private final Sandbox sandbox =
      Sandbox.start(SandboxOptions.in(folder.path()).withNodes(Remedy.values().length));

  private enum Remedy {
    EDIT(0, "config"),
    VERSION(1, "config"),
    REMOVAL(2, ""),
    RERUN(3, "config"),
    RESET(4, "config config");

    private final String node;
    private final String steps;

    Remedy(int node, String steps) {
      this.node = "node-" + node;
      this.steps = steps;
    }

    String nodeWright() {
      return name().toLowerCase(Locale.ROOT);
    }
  }

  SharedInterruptUpgradeTest() throws IOException {}

  @AfterEach
  void close() {
    sandbox.close();
    folder.close();
  }

  @ParameterizedTest(name = "the Job has failed: {0}; the agent changes: {1}")
  @CsvSource({"true, false", "false, true", "true, true"})
  void theUpgradeRetriesNoInterruptAndEachRemedyWorks(boolean failed, boolean newAgent)
      throws IOException {
    failUnderTheRelease(failed);
    Set<String> interrupts = jobs(INTERRUPT);
    Set<String> others = jobs(INTERRUPT.negate());
    assertEquals(Remedy.values().length, interrupts.size());
    List<String> values = newAgent ? List.of() : List.of(PINNED_AGENT);

    try (OperatorProcess _ = ChartRelease.install(sandbox, values).startOperator()) {
      untilAll("the second package shows the failure", each -> erroring(each) == 2);
      assertEquals(interrupts, jobs(INTERRUPT));
      assertEquals(others, jobs(INTERRUPT.negate()));

      for (Remedy each : Remedy.values()) {
        Files.writeString(sandbox.node(each.node).file("/var/log/steps"), "");
        apply(each);
      }
      untilAll(
          "the nodes are complete",
          each -> status(each).equals("complete") && !view(each).unschedulable());
      for (Remedy each : Remedy.values()) {
        assertEquals(
            each.steps,
            String.join(" ", Files.readAllLines(sandbox.node(each.node).file("/var/log/steps"))),
            each.name());
        assertEquals(
            each != Remedy.REMOVAL,
            Files.exists(sandbox.node(each.node).file("/etc/systemd/system/second.service")),
            each.name());
      }
    }
  }

  private void failUnderTheRelease(boolean failed) throws IOException {
    ReleaseBuild previous = ReleaseBuild.provide(Release.THIRD);
    ChartRelease installed =
        ChartRelease.install(
            sandbox,
            previous.root().resolve("chart"),
            List.of(
                PINNED_AGENT,
                "controllerManager.manager.env.jobBackoffLimit=" + (failed ? 1 : 100)));
    sandbox.images().addAgent(installed.agentImage());
    addPackage("1.0.0");
    addPackage("2.0.0");
    try (OperatorProcess _ = installed.startOperator(previous.classPath("operator"))) {
      Stream.of(Remedy.values()).forEach(each -> write(each, second("1.0.0", "typo")));
      untilAll(
          "the interrupts fail",
          each -> erroring(each) == 1 && (!failed || status(each).equals("erroring")));
    }
  }

  private void apply(Remedy remedy) throws IOException {
    switch (remedy) {
      case EDIT -> write(remedy, second("1.0.0", "second"));
      case VERSION -> write(remedy, second("2.0.0", "second"));
      case REMOVAL -> write(remedy, "");
      case RERUN -> repairAndForget(remedy, SECOND::equals);
      case RESET -> repairAndForget(remedy, _ -> true);
    }
  }

  /// Lets the next `config` create the unit, and removes records as the plugin does.
  private void repairAndForget(Remedy remedy, Predicate<PackageRef> forgotten) throws IOException {
    Files.writeString(sandbox.node(remedy.node).file("/etc/repaired"), "");
    SortedMap<PackageRef, PackageRecord> left =
        new TreeMap<>(view(remedy).record(remedy.nodeWright()).entries());
    left.keySet().removeIf(forgotten);
    ConflictRetryingEdits.edit(
        sandbox.client().nodes().withName(remedy.node),
        node ->
            node.toBuilder()
                .editMetadata()
                .addToAnnotations(
                    Keys.nodeState(remedy.nodeWright()),
                    NodeStates.write(new NodeState.Known(left)))
                .endMetadata()
                .build());
  }

  private void write(Remedy remedy, String second) {
    sandbox.apply(
        """
        apiVersion: nodewright.nvidia.com/v1alpha1
        kind: NodeWright
        metadata: {name: %s}
        spec:
          nodeSelectors: {matchLabels: {kubernetes.io/hostname: %s}}
          packages:
            %s
            %s
        """
            .formatted(
                remedy.nodeWright(), remedy.node, definition("first", "1.0.0", "first"), second));
  }

  private static String second(String version, String unit) {
    return definition(SECOND.name(), version, unit);
  }

  private static String definition(String name, String version, String unit) {
    return "%s: {image: nodewright.local/unit, version: %s, configMap: {unit: %s}, interrupt: {type: service, services: [%1$s]}}"
        .formatted(name, version, unit);
  }

  private void addPackage(String version) throws IOException {
    Path source = folder.resolve("packages").resolve(version);
    Files.writeString(
        Files.createDirectories(source.resolve("skyhook_dir")).resolve("step.sh"),
        """
        #!/bin/sh -e
        [ "$1" = config ] || exit 0
        echo config >>/var/log/steps
        mkdir -p /etc/systemd/system
        touch "/etc/systemd/system/$(cat "$SKYHOOK_DIR/configmaps/unit").service"
        [ ! -e /etc/repaired ] || touch /etc/systemd/system/second.service
        """);
    String step =
        """
        "%1$s": [{"name": "%1$s", "path": "step.sh", "arguments": ["%1$s"], "returncodes": [0],
                  "on_host": true, "idempotence": true, "upgrade_step": false}]
        """;
    Files.writeString(
        source.resolve("config.json"),
        """
        {"schema_version": "v1", "package_name": "unit", "package_version": "%s",
         "expected_config_files": [], "modes": {%s, %s}}
        """
            .formatted(version, step.formatted("config"), step.formatted("config-check")));
    sandbox.images().addPackage("nodewright.local/unit:" + version, source);
  }

  private Set<String> jobs(Predicate<String> names) {
    return sandbox
        .client()
        .batch()
        .v1()
        .jobs()
        .inNamespace(OperatorProcess.NAMESPACE)
        .withLabel(Keys.NAME)
        .list()
        .getItems()
        .stream()
        .filter(job -> job.getMetadata().getDeletionTimestamp() == null)
        .filter(job -> names.test(job.getMetadata().getName()))
        .map(job -> job.getMetadata().getUid())
        .collect(Collectors.toSet());
  }

  private NodeView view(Remedy remedy) {
    return new NodeViews().of(sandbox.client().nodes().withName(remedy.node).require());
  }

  private String status(Remedy remedy) {
    return view(remedy).record(remedy.nodeWright()).statusText();
  }

  private long erroring(Remedy remedy) {
    return view(remedy).record(remedy.nodeWright()).entries().values().stream()
        .filter(each -> each.at(Stage.INTERRUPT, StageState.ERRORING))
        .count();
  }

  private static void untilAll(String what, Predicate<Remedy> holds) {
    Await.until(
        what, TIMEOUT, Duration.ofSeconds(1), () -> Stream.of(Remedy.values()).allMatch(holds));
  }
}
