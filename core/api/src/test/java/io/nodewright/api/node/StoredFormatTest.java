package io.nodewright.api.node;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.nodewright.engine.lifecycle.InstalledVersion;
import io.nodewright.engine.lifecycle.NodeState;
import io.nodewright.engine.lifecycle.PendingWork;
import io.nodewright.engine.snapshot.NodeOrder;
import io.nodewright.engine.snapshot.RolloutRecord;
import java.util.List;
import java.util.Map;
import java.util.TreeSet;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// The stored format of a node's pending work and rollout record. Later releases must still read
/// these strings.
class StoredFormatTest {

  @Test
  void pendingWorkIsStoredInOptionalFields() {
    String text =
        """
        {"p|2.0.0":{"name":"p","version":"2.0.0","image":"r/p","stage":"upgrade","state":"erroring",\
        "sequence":1,"configDigest":"00ff,a=11","changedKeys":"*.conf,a","interruptID":"x_p_2.0.0",\
        "installedVersion":"1.0.0","installedImage":"old/p","installedSHA":"sha256:ab"}}""";
    NodeState.Known state = (NodeState.Known) NodeStates.read(text);
    assertEquals(
        new PendingWork(
            new TreeSet<>(List.of("a", "*.conf")),
            "x_p_2.0.0",
            new InstalledVersion("1.0.0", "old/p", "sha256:ab")),
        state.entries().firstEntry().getValue().pending());
    assertEquals(text, NodeStates.write(state));
  }

  @Test
  void aRolloutRecordRoundTrips() {
    String text =
        """
        {"order":{"p":{"rollout":2,"version":"1.0.0","number":0},"q":{"rollout":4}},\
        "orderKept":true,"batch":"2026-03-04T10:00:00Z","disrupting":true,"bootID":"b-1"}""";
    RolloutRecord record = RolloutAnnotation.read(text);
    assertEquals(
        Map.of("p", new NodeOrder("1.0.0", 2, 0), "q", NodeOrder.reset(3)), record.orders());
    assertEquals(text, RolloutAnnotation.write(record));
  }

  @Test
  void aNodeHistoryRoundTrips() {
    String text =
        """
        {"history":[{"revision":"00ff","started":"2026-03-04T10:00:00Z","result":"Complete",\
        "failed":true,"seconds":90,"drain":20,"stages":30,"interrupt":35,\
        "packages":{"p|2.0.0":"uninstall","p|1.0.0":"apply,config"}}]}""";

    RolloutRecord record = RolloutAnnotation.read(text);

    assertEquals(35, record.history().last().interrupt().toSeconds());
    assertEquals(text, RolloutAnnotation.write(record));
  }

  @ParameterizedTest
  @ValueSource(
      strings = {"", "{", "null", "[1]", "{\"order\":{\"p\":{\"rollout\":1e99}},\"batch\":7}"})
  void aDamagedRolloutRecordCountsAsAbsent(String text) {
    assertEquals(RolloutRecord.NONE, RolloutAnnotation.read(text));
  }
}
