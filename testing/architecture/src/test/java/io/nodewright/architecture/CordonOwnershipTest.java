package io.nodewright.architecture;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.tngtech.archunit.core.domain.JavaClasses;
import com.tngtech.archunit.core.importer.ImportOption.DoNotIncludeTests;
import com.tngtech.archunit.junit.AnalyzeClasses;
import com.tngtech.archunit.junit.ArchTag;
import com.tngtech.archunit.junit.ArchTest;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;

/// Keeps the decision about a cordon in one class.
@AnalyzeClasses(packages = "io.nodewright", importOptions = DoNotIncludeTests.class)
@ArchTag("extended")
class CordonOwnershipTest {
  private static final int MAX_READERS = 20;
  private static final String FLAGS =
      ".*\\.(NodeView.unschedulable|NodeRecord.cordon(s|Text)|RolloutRecord.disrupting|CordonRecord.(takenBack|untouched))\\(\\)";

  @ArchTest
  static void onlyThePlannerOfTheDecisionEndsACordon(JavaClasses all) {
    assertEquals(
        Set.of("CordonPlanner"), users(all, "engine", ".*NodeEdit\\$ReleaseCordon.<init>.*"));
    assertEquals(Set.of("CordonPlanner"), users(all, "engine", ".*\\.Recordon\\..*"));
    assertEquals(Set.of("CordonPlanner"), users(all, "engine", ".*\\.CordonDecision.of\\(.*"));
    assertEquals(
        Set.of("NodeLabelLoop"),
        users(all, "controller", ".*\\.(ofLeftCordon|releaseLeftCordon)\\(.*"));
  }

  @ArchTest
  static void fewFilesReadTheStoredFlags(JavaClasses all) {
    Set<String> readers = users(all, "engine", FLAGS);
    readers.removeIf(name -> name.matches("Node(View|Record)Builder")); // generated

    assertTrue(
        readers.contains("NodeCordon") && readers.size() <= MAX_READERS,
        readers.size() + " " + readers);
  }

  /// The top-level classes of a module that use a matching member of another class.
  private static Set<String> users(JavaClasses all, String module, String member) {
    return all.stream()
        .filter(type -> type.getPackageName().startsWith("io.nodewright." + module))
        .flatMap(type -> type.getAccessesFromSelf().stream())
        .filter(access -> !access.getTargetOwner().equals(access.getOriginOwner()))
        .filter(access -> access.getTarget().getFullName().matches(member))
        .map(access -> access.getOriginOwner().getName().replaceAll(".*\\.|\\$.*", ""))
        .collect(Collectors.toCollection(TreeSet::new));
  }
}
