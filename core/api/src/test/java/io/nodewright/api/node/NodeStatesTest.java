package io.nodewright.api.node;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.params.provider.Arguments.arguments;

import io.nodewright.engine.lifecycle.NodeState;
import io.nodewright.engine.lifecycle.PackageRecord;
import io.nodewright.engine.lifecycle.PackageRef;
import io.nodewright.engine.lifecycle.Stage;
import io.nodewright.engine.lifecycle.StageState;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;

/// Parses and serializes the `nodeState_NAME` node annotation.
class NodeStatesTest {

  private static final String SHA = "sha256:" + "0".repeat(64);

  private static final String EXAMPLE =
      """
      {"dax|1.2.3":{"name":"dax","version":"1.2.3","image":"example/dax","stage":"interrupt",\
      "state":"in_progress","interruptPending":true},\
      "tuning|1.2.3":{"name":"tuning","version":"1.2.3","image":"example/tuning",\
      "containerSHA":"%s","stage":"config","state":"erroring","restarts":2}}"""
          .formatted(SHA);

  private static final NodeState.Known EXAMPLE_STATE =
      known(
          new PackageRecord(
              new PackageRef("tuning", "1.2.3"),
              "example/tuning",
              SHA,
              Stage.CONFIG,
              StageState.ERRORING,
              2,
              false,
              0,
              new TreeMap<>()),
          new PackageRecord(
              new PackageRef("dax", "1.2.3"),
              "example/dax",
              "",
              Stage.INTERRUPT,
              StageState.IN_PROGRESS,
              0,
              true,
              0,
              new TreeMap<>()));

  @Test
  void theExampleIsReadAndWritten() {
    assertEquals(EXAMPLE_STATE, NodeStates.read(EXAMPLE));
    assertEquals(EXAMPLE, NodeStates.write(EXAMPLE_STATE));
  }

  static Stream<Arguments> read() {
    return Stream.of(
        arguments("an empty object is an empty record", "{}", "{}"),
        arguments("null reads as empty", "null", "{}"),
        arguments(
            "unknown fields are preserved",
            member("\"when\":1.50,\"more\":{\"a\":[1e400,\"\\u00e9\"]},\"also\":null"),
            member("\"also\":null,\"more\":{\"a\":[1e400,\"\\u00e9\"]},\"when\":1.50")),
        arguments(
            "sequence is written after the other known fields and before unknown ones",
            member("\"also\":1,\"sequence\":2,\"interruptPending\":true"),
            member("\"interruptPending\":true,\"sequence\":2,\"also\":1")),
        arguments(
            "a sequence that is not a number is preserved",
            member("\"sequence\":\"first\""),
            member("\"sequence\":\"first\"")),
        arguments(
            "interruptPending is written after restarts and before unknown fields",
            member("\"interruptPending\":true,\"restarts\":1,\"new\":\"x\""),
            member("\"restarts\":1,\"interruptPending\":true,\"new\":\"x\"")),
        arguments(
            "zero, false and empty values are omitted",
            member("\"restarts\":0,\"interruptPending\":false,\"containerSHA\":\"\""),
            member("")),
        arguments(
            "known fields that are null count as absent",
            member("\"restarts\":null,\"interruptPending\":null,\"containerSHA\":null"),
            member("")),
        arguments(
            "white space is ignored",
            " { \"a|1\" : { \"version\" : \"1\", \"name\" : \"a\", \"image\" : \"r/a\","
                + " \"state\" : \"complete\", \"stage\" : \"config\" } } ",
            member("")),
        arguments(
            "a missing image reads as empty",
            member("").replace("\"image\":\"r/a\",", ""),
            member("").replace("r/a", "")));
  }

  @ParameterizedTest(name = "{0}")
  @MethodSource("read")
  void isRewrittenInCanonicalForm(String title, String text, String written) {
    NodeState.Known state = assertInstanceOf(NodeState.Known.class, NodeStates.read(text), title);
    assertEquals(written, NodeStates.write(state), title);
    assertEquals(state, NodeStates.read(written), title);
  }

  static Stream<Arguments> malformed() {
    String good = member("");
    return Stream.of(
        arguments("an empty string", "", "the text is empty"),
        arguments("truncated JSON", "{\"a|1\":", "not JSON"),
        arguments("plain text", "complete", "not JSON"),
        arguments("two JSON values", good + "{}", "after the JSON object"),
        arguments("an array", "[]", "not a JSON object"),
        arguments("a JSON string", "\"x\"", "not a JSON object"),
        arguments("an entry that is not an object", "{\"a|1\":null}", "\"a|1\" is not an object"),
        arguments("a missing name", good.replace("\"name\":\"a\",", ""), "name is missing"),
        arguments(
            "a missing version", good.replace("\"version\":\"1\",", ""), "version is missing"),
        arguments("a missing stage", good.replace("\"stage\":\"config\",", ""), "stage is missing"),
        arguments(
            "a missing state", good.replace(",\"state\":\"complete\"", ""), "state is missing"),
        arguments("an unknown stage", good.replace("config", "check"), "\"check\""),
        arguments("an unknown state", good.replace("complete", "done"), "\"done\""),
        arguments(
            "a key that does not match the entry", good.replace("a|1", "a|2"), "the key disagrees"),
        arguments("a key without a version", good.replace("a|1", "a"), "the key disagrees"),
        arguments("a number instead of a string", good.replace("\"1\"", "1"), "is not a string"),
        arguments("a string instead of a number", member("\"restarts\":\"2\""), "whole number"),
        arguments("a number that overflows", member("\"restarts\":99999999999"), "whole number"),
        arguments(
            "a string instead of a boolean", member("\"interruptPending\":\"x\""), "true or"));
  }

  @ParameterizedTest(name = "{0}")
  @MethodSource("malformed")
  void isUnreadable(String title, String text, String problem) {
    NodeState.Unreadable state =
        assertInstanceOf(NodeState.Unreadable.class, NodeStates.read(text), title);
    assertTrue(state.problem().contains(problem), state.problem());
  }

  private static String member(String more) {
    return "{\"a|1\":{\"name\":\"a\",\"version\":\"1\",\"image\":\"r/a\",\"stage\":\"config\","
        + "\"state\":\"complete\""
        + (more.isEmpty() ? "" : "," + more)
        + "}}";
  }

  private static NodeState.Known known(PackageRecord... records) {
    TreeMap<PackageRef, PackageRecord> entries = new TreeMap<>();
    for (PackageRecord each : records) {
      entries.put(each.ref(), each);
    }
    return new NodeState.Known(entries);
  }
}
