package io.nodewright.api.node;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.nodewright.engine.snapshot.RolloutRecord;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class InspectionResultsTest {
  @Test
  void theStoredFormatIsStable() {
    String text =
        """
        {"inspections":{"app|1.0.0":{\
        "recheck":{"spec":"1f","result":"drifted","since":"2026-03-04T10:00:00Z","at":"2026-03-05T10:00:00Z","message":"a < b"},\
        "images":{"example/app:1.0.0":"sha256:%s"},"requested":1772618400000,"answered":7,\
        "repairs":{"count":2,"running":true,"last":"2026-03-05T11:00:00Z","round":"2026-03-04T10:00:00Z","verified":true}}}}"""
            .formatted("a".repeat(64));
    assertEquals(text, RolloutAnnotation.write(RolloutAnnotation.read(text)));
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "7",
        "{'app':{'requested':1}}",
        "{'app|1.0.0':[]}",
        "{'app|1.0.0':{'recheck':{'result':'live'}}}",
        "{'app|1.0.0':{'images':{'example/app:1.0.0':'other/image'}}}"
      })
  void malformedResultsCountAsAbsent(String inspections) {
    RolloutRecord read =
        RolloutAnnotation.read(
            ("{'disrupting':true,'inspections':" + inspections + "}").replace('\'', '"'));
    assertEquals(RolloutRecord.NONE.withDisrupting(true), read);
  }

  @ParameterizedTest
  @CsvSource({
    "'OutOfpods: Pod was rejected', true",
    "'the node has no room: OutOfpods: Pod was rejected', false",
    "ImagePullBackOff, false"
  })
  void aFullNodeThatAnEarlierReleaseTookForABrokenPackageIsAskedAgain(
      String message, boolean forgotten) {
    String text =
        """
        {"inspections":{"app|1.0.0":{"needs-interrupt":{"result":"invalid","message":"%s"}}}}"""
            .formatted(message);

    assertEquals(forgotten, RolloutAnnotation.read(text).inspections().isEmpty());
  }
}
