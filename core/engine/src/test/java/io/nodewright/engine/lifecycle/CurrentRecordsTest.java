package io.nodewright.engine.lifecycle;

import static io.nodewright.engine.Fixtures.aPackage;
import static org.junit.jupiter.api.Assertions.assertEquals;

import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/// Choosing a package's current record when a node has records of several package versions.
class CurrentRecordsTest {

  private static PackageRecord current(String wanted, String complete, String installing) {
    SortedMap<PackageRef, PackageRecord> stored = new TreeMap<>();
    for (String version : (complete + " " + installing).strip().split(" ", -1)) {
      PackageRef ref = new PackageRef("p", version);
      boolean done = complete.contains(version);
      stored.put(
          ref,
          new PackageRecord(
              ref,
              "example/p",
              "",
              done ? Stage.CONFIG : Stage.UPGRADE,
              done ? StageState.COMPLETE : StageState.IN_PROGRESS,
              0,
              false,
              0,
              new TreeMap<>()));
    }
    return CurrentRecords.of(stored, Map.of("p", aPackage("p", wanted).build()))
        .firstEntry()
        .getValue();
  }

  @ParameterizedTest(name = "wanted {0}, complete {1}, installing {2}")
  @CsvSource({
    "1.10.0, 1.9.0 1.10.0, '', 1.9.0, ''",
    "1.9.0, 1.9.0 1.10.0, '', 1.9.0, ''",
    "1.9.0, 1.9.0 1.10.0, 2.0.0, 2.0.0, 1.9.0",
    "3.0.0, 2.5.0, 2.0.0 3.0.0, 3.0.0, 2.5.0"
  })
  void anUnfinishedInstallWinsAndThenTheLowestVersion(
      String wanted, String complete, String installing, String expected, String replaces) {
    PackageRecord current = current(wanted, complete, installing);
    assertEquals(expected, current.ref().version());
    assertEquals(replaces, current.pending().replaces().version());
  }
}
