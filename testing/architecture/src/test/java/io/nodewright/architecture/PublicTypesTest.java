package io.nodewright.architecture;

import static org.junit.jupiter.api.Assertions.assertEquals;

import com.tngtech.archunit.core.domain.JavaClass;
import com.tngtech.archunit.core.domain.JavaClasses;
import com.tngtech.archunit.core.domain.JavaModifier;
import com.tngtech.archunit.core.importer.ImportOption.DoNotIncludeTests;
import com.tngtech.archunit.junit.AnalyzeClasses;
import com.tngtech.archunit.junit.ArchTag;
import com.tngtech.archunit.junit.ArchTest;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;

/// Every release keeps the public types of `api` and `engine`, so adding one must be a decision.
@AnalyzeClasses(packages = "io.nodewright", importOptions = DoNotIncludeTests.class)
@ArchTag("extended")
class PublicTypesTest {

  private static final Path LIST = Path.of("src/test/resources/public-types.txt");

  @ArchTest
  static void everyPublicTypeIsListed(JavaClasses all) throws IOException {
    List<String> listed = Files.readAllLines(LIST);
    List<String> found =
        all.stream()
            .filter(JavaClass::isTopLevelClass)
            .filter(type -> type.getModifiers().contains(JavaModifier.PUBLIC))
            .map(JavaClass::getName)
            .filter(name -> name.matches("io[.]nodewright[.](api|engine)[.](?!internal[.]).*"))
            .sorted()
            .toList();

    assertEquals(
        List.of(),
        found.stream().filter(name -> !listed.contains(name)).toList(),
        "move these types to api.internal or engine.internal.shared, or add them to " + LIST);
    assertEquals(
        List.of(),
        listed.stream().filter(name -> !found.contains(name)).toList(),
        "keep a deprecated alias for each of these types, unless it was never released");
  }
}
