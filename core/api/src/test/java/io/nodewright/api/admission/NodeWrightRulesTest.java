package io.nodewright.api.admission;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.params.provider.Arguments.arguments;

import io.nodewright.api.Yaml;
import io.nodewright.api.v1alpha1.NodeWright;
import io.nodewright.engine.lifecycle.NodeState;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;

/// Admission rules for the dependency graph, and for removing or downgrading a package.
class NodeWrightRulesTest {

  private static final String ENABLED = "uninstall: {enabled: true}";
  private static final String APPLIED = "uninstall: {enabled: true, apply: true}";

  private static final String STILL_INSTALLED =
      "package \"foo\": set uninstall.apply=true and wait for completion before removing from spec;"
          + " still recorded on node-a";
  private static final String UNINSTALL_NOT_REQUESTED =
      "package \"foo\": downgrade not allowed from 2.0.0 to 1.0.0: set uninstall.apply=true first";
  private static final String UNINSTALL_UNFINISHED =
      "package \"foo\": downgrade not allowed from 2.0.0 to 1.0.0: uninstall has not yet completed"
          + " on all nodes; still recorded on node-a";

  static Stream<Arguments> specs() {
    return Stream.of(
        arguments(
            "a dependency on a different version is rejected",
            "foo: {version: 1.0.0, dependsOn: {bar: 1.0.1}}, bar: {version: 1.0.0}",
            "V20 spec.packages.foo.dependsOn missing: [bar|1.0.1]"),
        arguments(
            "a dependency on an unknown package is rejected",
            "foo: {version: 1.0.0, dependsOn: {zz: 1.0.0}}",
            "V20 spec.packages.foo.dependsOn missing: [zz|1.0.0]"),
        arguments(
            "dependency versions are compared as strings",
            "foo: {version: 1.0.0, dependsOn: {bar: v1.0.0}}, bar: {version: 1.0.0}",
            "V20 spec.packages.foo.dependsOn missing: [bar|v1.0.0]"),
        arguments(
            "every missing dependency of a package is listed",
            "foo: {version: 1.0.0, dependsOn: {zz: '2', aa: '1'}}",
            "V20 spec.packages.foo.dependsOn missing: [aa|1 zz|2]"),
        arguments(
            "a dependency on the matching version is accepted",
            "foo: {version: 1.0.0, dependsOn: {bar: 1.0.0}}, bar: {version: 1.0.0}",
            ""),
        arguments(
            "a cycle is rejected",
            "aa: {version: 1.0.0, dependsOn: {bb: 1.0.0}},"
                + " bb: {version: 1.0.0, dependsOn: {aa: 1.0.0}}",
            "V21 spec.packages.aa.dependsOn cycle: [aa|1.0.0 bb|1.0.0]"),
        arguments(
            "a package that depends on itself is rejected",
            "foo: {version: 1.0.0, dependsOn: {foo: 1.0.0}}",
            "V21 spec.packages.foo.dependsOn cycle: [foo|1.0.0]"),
        arguments(
            "a package that only depends on a cycle is not reported as part of it",
            "aa: {version: 1.0.0, dependsOn: {bb: 1.0.0}},"
                + " bb: {version: 1.0.0, dependsOn: {bb: 1.0.0}}",
            "V21 spec.packages.bb.dependsOn cycle: [bb|1.0.0]"),
        arguments(
            "two dependency paths to the same package are accepted",
            "aa: {version: '1', dependsOn: {bb: '1', cc: '1'}},"
                + " bb: {version: '1', dependsOn: {cc: '1'}}, cc: {version: '1'}",
            ""));
  }

  @ParameterizedTest(name = "{0}")
  @MethodSource("specs")
  void validatesDependencies(String title, String packages, String refusal) {
    NodeWright created = nodeWright(packages);

    assertEquals(
        refusal, first(NodeWrightRules.onCreate(created, Surroundings.NONE), GRAPH), title);
    assertEquals(
        refusal,
        first(NodeWrightRules.onUpdate(nodeWright(""), created, Surroundings.NONE), GRAPH),
        title + ", on update too");
  }

  private static final String GRAPH = "error graph is not valid, ";

  static Stream<Arguments> changes() {
    return Stream.of(
        arguments(
            "a package with uninstall enabled cannot be removed while a node records it",
            at("1.0.0", ENABLED),
            "",
            "foo|1.0.0",
            "V23 spec.packages.foo " + STILL_INSTALLED),
        arguments(
            "a package cannot be removed while its uninstall is running",
            at("1.0.0", APPLIED),
            "",
            "foo|1.0.0",
            "V23 spec.packages.foo " + STILL_INSTALLED),
        arguments(
            "a package can be removed once no node records it",
            at("1.0.0", APPLIED),
            "",
            "bar|1.0.0",
            ""),
        arguments(
            "a package cannot be removed while a node records another version of it",
            at("2.0.0", ENABLED),
            "",
            "foo|1.0.0",
            "V23 spec.packages.foo " + STILL_INSTALLED),
        arguments(
            "a package with uninstall disabled can always be removed",
            at("1.0.0", "uninstall: {enabled: false}"),
            "",
            "foo|1.0.0",
            ""),
        arguments(
            "a package without an uninstall block can always be removed",
            at("1.0.0", "image: r"),
            "",
            "foo|1.0.0",
            ""),
        arguments(
            "renaming a package counts as removing it",
            at("1.0.0", ENABLED),
            "bar: {version: 1.0.0, " + ENABLED + "}",
            "foo|1.0.0",
            "V23 spec.packages.foo " + STILL_INSTALLED),
        arguments(
            "a downgrade is rejected until an uninstall is requested",
            at("2.0.0", ENABLED),
            at("1.0.0", ENABLED),
            "bar|1.0.0",
            "V24 spec.packages.foo.version " + UNINSTALL_NOT_REQUESTED),
        arguments(
            "a downgrade is rejected if the same update requests the uninstall",
            at("2.0.0", ENABLED),
            at("1.0.0", APPLIED),
            "bar|1.0.0",
            "V24 spec.packages.foo.version " + UNINSTALL_NOT_REQUESTED),
        arguments(
            "a downgrade is rejected if the same update disables uninstall",
            at("2.0.0", ENABLED),
            at("1.0.0", "image: r"),
            "foo|2.0.0",
            "V24 spec.packages.foo.version " + UNINSTALL_NOT_REQUESTED),
        arguments(
            "a higher version is accepted",
            at("1.0.0", ENABLED),
            at("2.0.0", ENABLED),
            "foo|1.0.0",
            ""),
        arguments(
            "a version of equal semver precedence is accepted",
            at("v1.0.0", ENABLED),
            at("1.0.0+b1", ENABLED),
            "foo|v1.0.0",
            ""),
        arguments(
            "a pre-release is lower than its release",
            at("2.0.0", ENABLED),
            at("2.0.0-rc1", ENABLED),
            "bar|1.0.0",
            "V24 spec.packages.foo.version "
                + UNINSTALL_NOT_REQUESTED.replace("to 1.0.0", "to 2.0.0-rc1")),
        arguments(
            "with uninstall disabled any version is accepted",
            at("2.0.0", "image: r"),
            at("1.0.0", ENABLED),
            "foo|2.0.0",
            ""),
        arguments(
            "a version that is not valid semver is not compared",
            at("latest", ENABLED),
            at("1.0.0", ENABLED),
            "foo|latest",
            ""),
        arguments(
            "a downgrade is rejected while a node records the old version",
            at("2.0.0", APPLIED),
            at("1.0.0", APPLIED),
            "foo|2.0.0",
            "V25 spec.packages.foo.version " + UNINSTALL_UNFINISHED),
        arguments(
            "a downgrade is accepted once no node records the package",
            at("2.0.0", APPLIED),
            at("1.0.0", "uninstall: {enabled: true}"),
            "bar|1.0.0",
            ""));
  }

  @ParameterizedTest(name = "{0}")
  @MethodSource("changes")
  void validatesRemovalsAndDowngrades(
      String title, String before, String after, String entry, String refusal) {
    NodeWright stored = nodeWright(before, entry);

    assertEquals(
        refusal,
        first(
            NodeWrightRules.onUpdate(
                stored, nodeWright(after), contextWith(RecordedPackages.inStatus(stored))),
            ""),
        title);
  }

  @Test
  void violationsAreSortedByRuleThenByPackageName() {
    NodeWright stored =
        nodeWright("bb: {version: '2', %s}, aa: {version: '2', %s}".formatted(ENABLED, ENABLED));
    NodeWright updated =
        nodeWright(
            "bb: {version: '1'}, aa: {version: '1'}, cc: {version: '1', dependsOn: {zz: '1'}}");

    assertEquals(
        List.of(
            "V20 spec.packages.cc.dependsOn",
            "V24 spec.packages.aa.version",
            "V24 spec.packages.bb.version"),
        NodeWrightRules.onUpdate(stored, updated, Surroundings.NONE).violations().stream()
            .map(each -> each.rule() + " " + each.path())
            .toList());
  }

  @Test
  void theVersionMayChangeDuringDeletion() {
    assertEquals(
        Review.ACCEPTED,
        duringDeletion(nodeWright(at("1.0.0", ENABLED), "foo|1.0.0"), at("2.0.0", ENABLED)));
  }

  private static Review duringDeletion(NodeWright stored, String packages) {
    NodeWright updated = nodeWright(packages);
    updated.getMetadata().setDeletionTimestamp("2026-11-30T00:00:00Z");
    return NodeWrightRules.onUpdate(
        stored, updated, contextWith(RecordedPackages.inStatus(stored)));
  }

  @Test
  void aTerminatingObjectIsNotValidated() {
    NodeWright stored = nodeWright(at("1.0.0", ENABLED), "foo|1.0.0");
    NodeWright updated = nodeWright("bar: {version: '1', dependsOn: {zz: '1'}}");
    updated.getMetadata().setDeletionTimestamp("2026-11-30T00:00:00Z");

    assertEquals(
        Review.ACCEPTED,
        NodeWrightRules.onUpdate(stored, updated, contextWith(RecordedPackages.inStatus(stored))));
  }

  @Test
  void anUnreadableNodeStateBlocksRemovingAPackage() {
    NodeWright stored = nodeWright(at("1.0.0", ENABLED));

    assertEquals(
        "V23 spec.packages.foo " + STILL_INSTALLED,
        first(
            NodeWrightRules.onUpdate(
                stored,
                nodeWright(""),
                contextWith(
                    RecordedPackages.onNodes(
                        Map.of(
                            "node-a",
                            new NodeState.Unreadable("no JSON"),
                            "node-b",
                            NodeState.EMPTY)))),
            ""));
  }

  @Test
  void longNodeListsAreTruncated() {
    assertEquals(
        "a, b, c, d, e and 2 more", NodeNameSummary.of(List.of("a", "b", "c", "d", "e", "f", "g")));
    assertEquals("a, b, c, d, e", NodeNameSummary.of(List.of("a", "b", "c", "d", "e")));
  }

  private static String at(String version, String more) {
    return "foo: {version: \"%s\", %s}".formatted(version, more);
  }

  private static NodeWright nodeWright(String packages) {
    return Yaml.read(
        NodeWright.class, "metadata: {name: nw}\nspec: {packages: {" + packages + "}}\n");
  }

  private static NodeWright nodeWright(String packages, String entry) {
    String name = entry.substring(0, entry.indexOf('|'));
    return Yaml.read(
        NodeWright.class,
        "metadata: {name: nw}\nspec: {packages: {%s}}\nstatus: {nodeState: {node-a: {\"%s\": {name: %s}}, node-b: {}}}\n"
            .formatted(packages, entry, name));
  }

  private static Surroundings contextWith(RecordedPackages recorded) {
    return new Surroundings(recorded, _ -> PolicyPresence.PRESENT);
  }

  /// The first violation as `rule path message`, without the common prefix `beginning` or the
  /// rollback hint. Empty if the object is accepted.
  private static String first(Review review, String beginning) {
    if (!review.refused()) {
      return "";
    }
    Violation first = review.violations().getFirst();
    assertEquals(beginning, first.message().substring(0, beginning.length()));
    return first.rule()
        + " "
        + first.path()
        + " "
        + first
            .message()
            .substring(beginning.length())
            .replaceFirst("; to roll back instead.*", "");
  }
}
