package io.nodewright.cli.verify;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.nodewright.cli.verify.CheckResult.Outcome;
import io.nodewright.engine.inspection.InspectionOutcome;
import io.nodewright.engine.inspection.InspectionResult;
import io.nodewright.engine.inspection.PackageInspections;
import io.nodewright.engine.inspection.Repairs;
import io.nodewright.engine.lifecycle.Inspection;
import io.nodewright.engine.lifecycle.PackageRef;
import java.time.Instant;
import java.util.List;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class CheckRequestTest {
  private static final PackageRef APP = new PackageRef("app", "1.0.0");

  @ParameterizedTest(name = "{0}")
  @CsvSource(
      textBlock =
          """
          # request 10, after one repair,     requested, answered, result, repairs, outcome
          an earlier result is no answer,     10,  9, CLEAN,   1, PENDING
          a later request replaces it,        11,  9, DRIFTED, 1, PENDING
          a later request's answer counts,     0, 11, CLEAN,   1, CLEAN
          drift is reported,                   0, 10, DRIFTED, 1, DRIFTED
          a failed check is not clean,         0, 10, UNKNOWN, 1, UNKNOWN
          a dropped request was declined,      0,  9, CLEAN,   1, DECLINED
          a finished repair does not hide it,  0, 10, CLEAN,   2, DRIFTED
          a repair started before the check,   0,  9, DRIFTED, 2, DRIFTED
          a clean check resets the repairs,    0, 10, CLEAN,   0, CLEAN
          """)
  void result(
      String title,
      long requested,
      long answered,
      InspectionOutcome found,
      int count,
      Outcome expected) {
    PackageInspections stored =
        stored(requested, answered)
            .with(repairs(count))
            .with(Inspection.RECHECK, InspectionResult.NONE.next("", found, "", Instant.EPOCH));

    assertEquals(
        expected, new CheckRequest("n1", APP, 10, repairs(1)).resultIn(stored).outcome(), title);
  }

  @ParameterizedTest
  @CsvSource({"0, 0, 100", "200, 0, 201", "0, 300, 301"})
  void theNumberExceedsThoseFromAFasterClock(long requested, long answered, long expected) {
    assertEquals(
        expected,
        CheckRequest.after("n1", APP, stored(requested, answered), Instant.ofEpochMilli(100))
            .number());
  }

  @ParameterizedTest
  @CsvSource({"CLEAN, CLEAN, 0", "CLEAN, PENDING, 1", "UNKNOWN, DRIFTED, 2"})
  void theHighestExitCodeCounts(Outcome first, Outcome second, int expected) {
    List<CheckResult> results =
        List.of(new CheckResult("n1", APP, first, ""), new CheckResult("n2", APP, second, ""));

    assertEquals(expected, new VerifyReport("app", results).exitCode());
  }

  private static PackageInspections stored(long requested, long answered) {
    return PackageInspections.NONE.toBuilder().requested(requested).answered(answered).build();
  }

  private static Repairs repairs(int count) {
    return new Repairs(count, false, Instant.ofEpochSecond(count), Instant.EPOCH);
  }
}
