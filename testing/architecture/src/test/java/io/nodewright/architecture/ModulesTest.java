package io.nodewright.architecture;

import static com.tngtech.archunit.core.domain.JavaClass.Predicates.resideInAnyPackage;
import static com.tngtech.archunit.core.domain.JavaClass.Predicates.resideOutsideOfPackages;
import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.classes;
import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.fields;
import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.methods;
import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.noClasses;
import static com.tngtech.archunit.library.dependencies.SlicesRuleDefinition.slices;

import com.tngtech.archunit.base.DescribedPredicate;
import com.tngtech.archunit.core.domain.JavaClass;
import com.tngtech.archunit.core.domain.JavaClasses;
import com.tngtech.archunit.core.domain.JavaModifier;
import com.tngtech.archunit.core.importer.ImportOption.DoNotIncludeTests;
import com.tngtech.archunit.junit.AnalyzeClasses;
import com.tngtech.archunit.junit.ArchTag;
import com.tngtech.archunit.junit.ArchTest;
import com.tngtech.archunit.lang.ArchRule;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/// Rules for all modules, and the dependencies that each may have.
@AnalyzeClasses(packages = "io.nodewright", importOptions = DoNotIncludeTests.class)
@ArchTag("extended")
class ModulesTest {

  @ArchTest
  static void packagesHaveNoCycles(JavaClasses all) {
    // Each internal package of api and engine counts separately. LayersTest checks the engine's.
    slices().matching("io.nodewright.(api).(**)").should().beFreeOfCycles().check(all);
    slices()
        .matching("io.nodewright.(*).(*)..")
        .should()
        .beFreeOfCycles()
        .check(all.that(resideOutsideOfPackages("io.nodewright.api..", "io.nodewright.engine..")));
  }

  /// A module may use the modules of its own top-level folder and of the folders listed after it.
  @ArchTest
  static void foldersDependOneWay(JavaClasses all) throws IOException {
    List<String> above = new ArrayList<>();
    for (String folder : List.of("testing", "apps", "packaging", "core")) {
      List<String> modules = packagesIn(folder);
      noClasses()
          .that()
          .resideInAnyPackage(modules.toArray(String[]::new))
          .should()
          .dependOnClassesThat()
          .resideInAnyPackage(above.toArray(String[]::new))
          .check(all);
      above.addAll(modules);
    }
  }

  private static List<String> packagesIn(String folder) throws IOException {
    try (Stream<Path> modules = Files.list(Path.of("../..", folder))) {
      return modules
          .filter(module -> Files.exists(module.resolve("pom.xml")))
          .map(module -> "io.nodewright." + module.getFileName() + "..")
          .filter(name -> !name.contains("-")) // system-tests has only tests
          .toList();
    }
  }

  @ArchTest
  static final ArchRule NAMES_ARE_SPECIFIC =
      noClasses()
          .should()
          .haveNameMatching(".*(Utils?|Manager|Helper|Impl|Base|Abstract\\w*)")
          .orShould()
          .haveNameMatching("io.nodewright.(api|cli|engine|operator|simulation)\\b.*[.$]Base\\w*")
          .orShould()
          .haveNameMatching("io.nodewright.(cli|operator|simulation)\\..*(Service|Handler)");

  /// `Optional` fields are allowed only in engine internals and the simulator, and only if private.
  @ArchTest
  static final ArchRule NO_OPTIONAL_FIELDS =
      fields()
          .that()
          .areDeclaredInClassesThat(
              resideOutsideOfPackages("io.nodewright.engine..", "io.nodewright.simulation..")
                  .or(engineApi()))
          .or()
          .areNotPrivate()
          .should()
          .notHaveRawType(Optional.class);

  @ArchTest
  static final ArchRule NO_OPTIONAL_PARAMETERS =
      methods()
          .that()
          .areNotPrivate()
          .and()
          .areDeclaredInClassesThat(resideOutsideOfPackages("io.nodewright.engine.."))
          .or()
          .arePublic()
          .and()
          .areDeclaredInClassesThat(
              resideOutsideOfPackages("io.nodewright.engine..").or(engineApi()))
          .or()
          .areDeclaredInClassesThat()
          .resideInAnyPackage("io.nodewright.api..", "io.nodewright.agent..")
          .should()
          .notHaveRawParameterTypes(
              DescribedPredicate.describe(
                  "include Optional",
                  types -> types.stream().anyMatch(type -> type.isEquivalentTo(Optional.class))));

  @ArchTest
  static final ArchRule AGENT =
      classes()
          .that()
          .resideInAPackage("io.nodewright.agent..")
          .should()
          .onlyDependOnClassesThat()
          .resideInAnyPackage(
              "io.nodewright.agent..",
              "io.nodewright.masking..",
              "java..",
              "org.jspecify..",
              "tools.jackson.core..");

  @ArchTest
  static final ArchRule API =
      classes()
          .that()
          .resideInAPackage("io.nodewright.api..")
          .should()
          .onlyDependOnClassesThat(
              resideInAnyPackage(
                      "java..",
                      "io.nodewright.api..",
                      "io.nodewright.library..",
                      "io.nodewright.masking..",
                      "io.nodewright.engine..",
                      "io.fabric8.kubernetes.api..",
                      "io.fabric8.kubernetes.model.annotation..",
                      "io.fabric8.generator.annotation..",
                      "com.google.re2j..",
                      "tools.jackson..",
                      "com.fasterxml.jackson.annotation..",
                      "org.jspecify.annotations..")
                  .or(
                      DescribedPredicate.describe(
                          "are CustomResource",
                          type ->
                              type.getName()
                                  .equals("io.fabric8.kubernetes.client.CustomResource"))));

  @ArchTest
  static final ArchRule LIBRARY = independent("library", "engine", "api", "agent", "io.fabric8");

  @ArchTest static final ArchRule CEL = independent("cel", "controller", "operator", "cli");

  @ArchTest
  static final ArchRule OPERATOR = independent("operator", "cli", "sandbox", "agent", "simulation");

  @ArchTest static final ArchRule CLI = independent("cli", "operator", "sandbox", "agent");

  @ArchTest
  static final ArchRule OCI =
      independent("oci", "operator", "images", "agent", "sandbox", "engine", "api", "io.fabric8");

  @ArchTest
  static final ArchRule IMAGES =
      independent("images", "operator", "agent", "sandbox", "engine", "api", "io.fabric8")
          .because("it packages the programs as files");

  @ArchTest
  static final ArchRule PACKAGES =
      independent(
          "packages", "operator", "sandbox", "engine", "api", "cli", "io.fabric8", "picocli");

  @ArchTest
  static final ArchRule SIMULATION =
      independent(
          "simulation", "operator", "sandbox", "cli", "java.net", "io.nodewright.agent.process");

  @ArchTest
  static final ArchRule SANDBOX =
      independent("sandbox", "operator", "agent")
          .because("it runs the operator and the agent as processes");

  @ArchTest
  static final ArchRule E2E =
      independent("e2e", "operator", "agent", "engine").because("it sees only what a user sees");

  /// @param others the modules or library packages that `module` must not depend on
  private static ArchRule independent(String module, String... others) {
    return noClasses()
        .that()
        .resideInAPackage("io.nodewright." + module + "..")
        .should()
        .dependOnClassesThat()
        .resideInAnyPackage(
            Stream.of(others)
                .map(
                    other ->
                        (other.contains(".") || other.equals("picocli")
                                ? other
                                : "io.nodewright." + other)
                            + "..")
                .toArray(String[]::new));
  }

  private static DescribedPredicate<JavaClass> engineApi() {
    return DescribedPredicate.describe(
        "are the engine's public API",
        type ->
            type.getPackageName().matches("io.nodewright.engine(?!.internal).*")
                && type.getModifiers().contains(JavaModifier.PUBLIC));
  }
}
