package io.nodewright.architecture;

import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.classes;
import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.noClasses;

import com.tngtech.archunit.base.DescribedPredicate;
import com.tngtech.archunit.core.importer.ImportOption.DoNotIncludeTests;
import com.tngtech.archunit.junit.AnalyzeClasses;
import com.tngtech.archunit.junit.ArchTag;
import com.tngtech.archunit.junit.ArchTest;
import com.tngtech.archunit.lang.ArchRule;
import io.nodewright.controller.port.SystemScheduler;
import java.time.Clock;
import java.time.Instant;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.UUID;

/// Equal input must give equal decisions and equal simulations on every machine.
@AnalyzeClasses(packages = "io.nodewright", importOptions = DoNotIncludeTests.class)
@ArchTag("extended")
class DeterminismTest {

  private static final String ENGINE = "io.nodewright.engine..";
  private static final String CONTROLLER = "io.nodewright.controller..";
  private static final String SIMULATION = "io.nodewright.simulation..";

  @ArchTest
  static final ArchRule ENGINE_USES_ONLY_THE_JDK =
      classes()
          .that()
          .resideInAPackage(ENGINE)
          .should()
          .onlyDependOnClassesThat()
          .resideInAnyPackage(
              ENGINE,
              "java.lang..",
              "java.util",
              "java.util.function",
              "java.util.stream",
              "java.util.regex",
              "java.time..",
              "java.math",
              "org.jspecify.annotations");

  @ArchTest
  static final ArchRule ENGINE_HAS_NO_CLOCK_RANDOMNESS_OR_THREAD =
      noClasses()
          .that()
          .resideInAPackage(ENGINE)
          .should()
          .dependOnClassesThat()
          .areAssignableTo(Clock.class)
          .orShould()
          .dependOnClassesThat()
          .areAssignableTo(Random.class)
          .orShould()
          .dependOnClassesThat()
          .areAssignableTo(UUID.class)
          .orShould()
          .dependOnClassesThat()
          .areAssignableTo(Thread.class)
          .orShould()
          .callMethod(Instant.class, "now")
          .orShould()
          .callMethod(System.class, "currentTimeMillis")
          .orShould()
          .callMethod(System.class, "nanoTime");

  @ArchTest
  static final ArchRule ENGINE_ITERATES_IN_A_FIXED_ORDER =
      noClasses()
          .that()
          .resideInAPackage(ENGINE)
          .should()
          .dependOnClassesThat()
          .areAssignableTo(HashMap.class)
          .orShould()
          .dependOnClassesThat()
          .areAssignableTo(HashSet.class)
          .orShould()
          .callMethod(Map.class, "copyOf", Map.class)
          .orShould()
          .callMethod(Set.class, "copyOf", Collection.class);

  @ArchTest
  static final ArchRule CONTROLLER_SENDS_REQUESTS_THROUGH_ITS_PORT =
      noClasses()
          .that()
          .resideInAPackage(CONTROLLER)
          .should()
          .dependOnClassesThat()
          .haveNameMatching(".*[.](KubernetesClient(Builder)?|HttpClient|Socket)");

  @ArchTest
  static final ArchRule CONTROLLER_GETS_TIME_AND_TASKS_FROM_THE_SCHEDULER =
      noClasses()
          .that()
          .resideInAPackage(CONTROLLER)
          .and()
          .doNotBelongToAnyOf(SystemScheduler.class)
          .should()
          .dependOnClassesThat()
          .haveNameMatching(
              "java[.].*[.](System|Clock|.*Random|UUID|Executors|Semaphore|CountDownLatch|Condition)")
          .orShould()
          .accessTargetWhere(
              DescribedPredicate.describe(
                  "reads the time, starts a thread or sleeps",
                  access ->
                      access.getTargetOwner().getName().startsWith("java.")
                          && access
                              .getName()
                              .matches(
                                  "now|system|random|sleep|take|ofVirtual|ofPlatform|startVirtualThread|.*Async")));

  @ArchTest
  static final ArchRule SIMULATED_TIME_IS_VIRTUAL =
      noClasses()
          .that()
          .resideInAPackage(SIMULATION)
          .and()
          .resideOutsideOfPackage("..simulation.run..")
          .should()
          .callMethod(Instant.class, "now")
          .orShould()
          .callMethod(System.class, "nanoTime")
          .orShould()
          .callMethod(System.class, "currentTimeMillis")
          .orShould()
          .dependOnClassesThat()
          .belongToAnyOf(Clock.class);

  @ArchTest
  static final ArchRule SIMULATED_RANDOMNESS_COMES_FROM_THE_SEED =
      noClasses()
          .that()
          .resideInAPackage(SIMULATION)
          .should()
          .dependOnClassesThat()
          .belongToAnyOf(Random.class, UUID.class)
          .orShould()
          .callMethod(Math.class, "random")
          .orShould()
          .callMethod(System.class, "identityHashCode", Object.class);
}
