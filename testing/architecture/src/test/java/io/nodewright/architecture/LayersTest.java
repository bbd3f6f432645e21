package io.nodewright.architecture;

import static com.tngtech.archunit.core.domain.JavaClass.Predicates.resideInAPackage;
import static com.tngtech.archunit.core.domain.JavaClass.Predicates.resideOutsideOfPackage;
import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.classes;
import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.noClasses;
import static com.tngtech.archunit.library.dependencies.SlicesRuleDefinition.slices;

import com.tngtech.archunit.base.DescribedPredicate;
import com.tngtech.archunit.core.domain.JavaClasses;
import com.tngtech.archunit.core.importer.ImportOption.DoNotIncludeTests;
import com.tngtech.archunit.junit.AnalyzeClasses;
import com.tngtech.archunit.junit.ArchTag;
import com.tngtech.archunit.junit.ArchTest;
import com.tngtech.archunit.lang.ArchRule;
import io.nodewright.engine.action.Action;
import java.util.List;
import java.util.stream.Stream;

/// The dependencies between the packages of a module.
@AnalyzeClasses(packages = "io.nodewright", importOptions = DoNotIncludeTests.class)
@ArchTag("extended")
class LayersTest {

  private static final String SHARED = "io.nodewright.engine.internal.shared";

  @ArchTest
  static final ArchRule ENGINE_HAS_NO_CYCLES =
      slices().matching("io.nodewright.(engine).(**)").should().beFreeOfCycles();

  /// A layer may depend only on the layers listed after it and on unlisted engine packages.
  @ArchTest
  static void engineLayersDependOneWay(JavaClasses all) {
    List<String> layers =
        Stream.of(
                "",
                ".internal",
                ".internal.cache..",
                ".internal.report..",
                ".internal.plan..",
                ".internal.checks..",
                ".internal.maintenance..",
                ".internal.control..",
                ".internal.admission..",
                ".internal.facts..",
                ".internal.index..")
            .map("io.nodewright.engine"::concat)
            .toList();
    for (int i = 0; i < layers.size(); i++) {
      noClasses()
          .that()
          .resideInAPackage("io.nodewright.engine..")
          .and()
          .resideOutsideOfPackages(layers.subList(0, i + 1).toArray(String[]::new))
          .should()
          .dependOnClassesThat()
          .resideInAPackage(layers.get(i))
          .check(all);
    }
    classes()
        .that()
        .resideInAPackage("..engine.internal..")
        .and()
        .resideOutsideOfPackages(SHARED, "..engine.internal.values")
        .should()
        .resideInAnyPackage(layers.toArray(String[]::new))
        .check(all);
  }

  @ArchTest
  static final ArchRule ENGINE_INTERNALS_STAY_IN_THE_ENGINE =
      noClasses()
          .that()
          .resideOutsideOfPackage("io.nodewright.engine..")
          .should()
          .dependOnClassesThat(
              resideInAPackage("..engine.internal..").and(resideOutsideOfPackage(SHARED)));

  @ArchTest
  static final ArchRule ENGINE_ROOT_HAS_ONLY_ENTRY_TYPES =
      classes()
          .that()
          .resideInAPackage("io.nodewright.engine")
          .and()
          .areTopLevelClasses()
          .should()
          .haveNameMatching(
              ".*[.](Engine|Decision|DecisionBuilder|DecisionCache|PlanMemory|OrphanedCordon|package-info)");

  @ArchTest
  static final ArchRule ENGINE_RULES_DO_NOT_KNOW_THE_SNAPSHOT =
      noClasses()
          .that()
          .resideInAnyPackage(
              packages(
                  "engine",
                  "lifecycle",
                  "rollout",
                  "ordering",
                  "status",
                  "configgate",
                  "drain",
                  "interrupt"))
          .should()
          .dependOnClassesThat()
          .resideInAnyPackage(packages("engine", "snapshot", "action"));

  @ArchTest
  static final ArchRule ONLY_THESE_RUN_THE_ENGINE =
      noClasses()
          .that()
          .resideInAnyPackage(
              "io.nodewright.api..", "io.nodewright.cli..", "io.nodewright.operator.*..")
          .and()
          .resideOutsideOfPackages("io.nodewright.cli.explain", "io.nodewright.cli.plan")
          .should()
          .dependOnClassesThat()
          .haveFullyQualifiedName("io.nodewright.engine.Engine");

  /// Events are created through `EventType`. `EventAggregator` is exempt: it only combines them.
  @ArchTest
  static final ArchRule EVERY_EVENT_HAS_A_TYPE =
      noClasses()
          .that()
          .haveNameNotMatching(".*[.](EventType|EventAggregator)")
          .should()
          .callConstructorWhere(
              DescribedPredicate.describe(
                  "creates an event",
                  call -> call.getTargetOwner().isEquivalentTo(Action.Event.class)));

  @ArchTest
  static final ArchRule CLI_LOGIC_HAS_NO_CLIENT =
      noClasses()
          .that()
          .resideInAnyPackage(packages("cli", "console", "nodes", "edit", "command"))
          .should()
          .dependOnClassesThat()
          .resideInAPackage("io.fabric8..");

  @ArchTest
  static final ArchRule CLI_EXITS_ONLY_IN_MAIN =
      noClasses()
          .that()
          .resideInAPackage("io.nodewright.cli..")
          .and()
          .haveSimpleNameNotStartingWith("CliMain")
          .and()
          .doNotHaveSimpleName("StartTraining")
          .should()
          .callMethod(System.class, "exit", int.class);

  @ArchTest
  static final ArchRule AGENT_DOES_NOT_USE_PROCESS_BUILDER =
      noClasses()
          .that()
          .resideInAPackage("io.nodewright.agent..")
          .should()
          .dependOnClassesThat()
          .belongToAnyOf(ProcessBuilder.class, Process.class)
          .because("it can neither chroot nor tell a signal from an exit code");

  @ArchTest
  static final ArchRule AGENT_MAKES_SYSTEM_CALLS_IN_ONE_PACKAGE =
      confined("agent", "process", "java.lang.foreign..");

  @ArchTest
  static final ArchRule AGENT_PARSES_JSON_IN_ONE_PACKAGE =
      confined("agent", "json", "tools.jackson..");

  @ArchTest
  static final ArchRule PACKAGES_USES_ONLY_THE_AGENTS_VALIDATION =
      noClasses()
          .that()
          .resideInAPackage("io.nodewright.packages..")
          .should()
          .dependOnClassesThat()
          .resideInAnyPackage(packages("agent", "step", "host", "process", "record", "interrupt"));

  @ArchTest
  static final ArchRule SIMULATION_USES_THE_AGENT_ONLY_ON_NODES =
      confined("simulation", "node..", "io.nodewright.agent..");

  @ArchTest
  static final ArchRule SIMULATED_CLUSTER_DOES_NOT_KNOW_THE_OPERATOR =
      noClasses()
          .that()
          .resideInAnyPackage(
              packages(
                  "simulation",
                  "time",
                  "random",
                  "fault",
                  "server",
                  "controller",
                  "node",
                  "cluster"))
          .should()
          .dependOnClassesThat()
          .resideInAnyPackage(
              packages("simulation", "operator", "user", "scenario", "invariant", "run"));

  @ArchTest
  static final ArchRule SANDBOX_HOST_CODE_HAS_NO_CLIENT =
      noClasses()
          .that()
          .resideInAnyPackage(packages("sandbox", "process", "binaries", "image", "machine"))
          .should()
          .dependOnClassesThat()
          .resideInAPackage("io.fabric8..");

  private static ArchRule confined(String module, String name, String dependency) {
    return noClasses()
        .that()
        .resideInAPackage("io.nodewright." + module + "..")
        .and()
        .resideOutsideOfPackage("io.nodewright." + module + "." + name)
        .should()
        .dependOnClassesThat()
        .resideInAPackage(dependency);
  }

  private static String[] packages(String module, String... names) {
    return Stream.of(names)
        .map(name -> "io.nodewright.%s.%s..".formatted(module, name))
        .toArray(String[]::new);
  }
}
