package io.nodewright.api.resource;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.params.provider.Arguments.arguments;

import io.nodewright.api.Yaml;
import io.nodewright.api.v1alpha1.NodeWright;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;

/// Invalid specs that got past the schema and the webhook are reported as problems when they are
/// parsed.
class SpecProblemsTest {

  static Stream<Arguments> problems() {
    return Stream.of(
        arguments(
            "a duration that cannot be parsed",
            inPackage("stageTimeout: 10 minutes"),
            "spec.packages.foo.stageTimeout: \"10 minutes\" is not a duration; use e.g. 10m"),
        arguments(
            "a duration without a unit",
            inPackage("gracefulShutdown: \"5\""),
            "spec.packages.foo.gracefulShutdown: \"5\" is not a duration; use e.g. 10m"),
        arguments(
            "a negative duration",
            inPackage("stageTimeout: -1m"),
            "spec.packages.foo.stageTimeout: \"-1m\" is negative; use 0 or more"),
        arguments(
            "a negative drain timeout",
            "drainConfig: {timeout: -1s}",
            "spec.drainConfig.timeout: \"-1s\" is negative; use 0 or more"),
        arguments(
            "a quantity that cannot be parsed",
            inPackage(
                "resources: {cpuLimit: 1 core, cpuRequest: 1, memoryLimit: 1, memoryRequest: 1}"),
            "spec.packages.foo.resources.cpuLimit: \"1 core\" is not a quantity; use e.g. 500m or"
                + " 128Mi"),
        arguments(
            "only some of the four resource fields",
            inPackage("resources: {cpuLimit: 1}"),
            "spec.packages.foo.resources: some of cpuRequest, cpuLimit, memoryRequest, memoryLimit"
                + " are not set; set all"),
        arguments(
            "an unknown interrupt",
            inPackage("interrupt: {type: restart}"),
            "spec.packages.foo.interrupt.type: \"restart\" is not an interrupt type; use"
                + " service, reboot, noop or restartAllServices"),
        arguments(
            "a package without a version",
            "packages: {foo: {image: r}}",
            "spec.packages.foo: version of package \"foo\" is blank; a package needs a name and a"
                + " version"),
        arguments(
            "an unknown selector operator",
            "nodeSelectors: {matchExpressions: [{key: a, operator: Gt, values: [\"1\"]}]}",
            "spec.nodeSelectors: unknown operator; use In, NotIn, Exists or DoesNotExist"),
        arguments(
            "a budget with both percent and count",
            "interruptionBudget: {percent: 1, count: 1}",
            "spec.interruptionBudget: both percent and count are set; remove one"),
        arguments(
            "an unknown sequencing",
            "sequencing: global",
            "spec.sequencing: \"global\" is not valid; use node or all"));
  }

  @ParameterizedTest(name = "{0}")
  @MethodSource("problems")
  void anInvalidFieldIsReported(String title, String spec, String problem) {
    assertEquals(problem, problems(spec).getFirst(), title);
  }

  @Test
  void everyProblemIsFound() {
    assertEquals(
        List.of(
            "spec.drainConfig.timeout: \"x\" is not a duration; use e.g. 10m",
            "spec.packages.a.stageTimeout: \"y\" is not a duration; use e.g. 10m",
            "spec.packages.b.stageTimeout: \"z\" is not a duration; use e.g. 10m"),
        problems(
            "{drainConfig: {timeout: x}, packages: {b: {version: '1', image: r, stageTimeout: z},"
                + " a: {version: '1', image: r, stageTimeout: y}}}"));
  }

  @Test
  void aBudgetOutOfRangeIsAProblem() {
    assertEquals(
        List.of("spec.interruptionBudget: percent must be from 0 to 100, got 250"),
        problems("interruptionBudget: {percent: 250}"));
    assertEquals(
        List.of("spec.interruptionBudget: count must be at least 0, got -1"),
        problems("interruptionBudget: {count: -1}"));
  }

  @Test
  void theDependencyGraphIsNotCheckedWhileParsing() {
    assertEquals(
        List.of(),
        problems(
            "packages: {foo: {version: 1.0.0, image: r, dependsOn: {foo: 1.0.0, bar: 2.0.0}}}"));
  }

  private static String inPackage(String member) {
    return "packages: {foo: {version: 1.0.0, image: r, " + member + "}}";
  }

  private static List<String> problems(String spec) {
    String inner = spec.startsWith("{") ? spec : "{" + spec + "}";
    return NodeWrightViews.of(
            Yaml.read(NodeWright.class, "metadata: {name: nw}\nspec: " + inner + "\n"))
        .specProblems();
  }
}
