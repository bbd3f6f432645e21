package io.nodewright.controller;

import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.fields;
import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.noClasses;
import static com.tngtech.archunit.library.dependencies.SlicesRuleDefinition.slices;

import com.tngtech.archunit.base.DescribedPredicate;
import com.tngtech.archunit.core.importer.ImportOption;
import com.tngtech.archunit.junit.AnalyzeClasses;
import com.tngtech.archunit.junit.ArchTest;
import com.tngtech.archunit.lang.ArchRule;
import io.nodewright.controller.port.SystemScheduler;
import java.util.Optional;

/// Whatever bypasses the ports would escape the simulator or make it nondeterministic.
@AnalyzeClasses(
    packages = "io.nodewright.controller",
    importOptions = ImportOption.DoNotIncludeTests.class)
class BordersTest {
  @ArchTest
  static final ArchRule REQUESTS_GO_THROUGH_THE_API_PORT =
      noClasses()
          .should()
          .dependOnClassesThat()
          .haveNameMatching(".*[.](KubernetesClient(Builder)?|HttpClient|Socket)");

  @ArchTest
  static final ArchRule TIME_AND_TASKS_GO_THROUGH_THE_SCHEDULER =
      noClasses()
          .that()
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
  static final ArchRule NO_CYCLES =
      slices().matching("io.nodewright.controller.(*)..").should().beFreeOfCycles();

  @ArchTest
  static final ArchRule NO_OPTIONAL_FIELDS = fields().should().notHaveRawType(Optional.class);
}
