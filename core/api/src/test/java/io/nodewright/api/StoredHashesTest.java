package io.nodewright.api;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.nodewright.api.legacy.Conversion;
import io.nodewright.api.legacy.LegacyKind;
import io.nodewright.api.resource.NodeWrightViews;
import io.nodewright.api.v1alpha1.NodeWright;
import io.nodewright.engine.inspection.InspectionResult;
import io.nodewright.engine.interrupt.InterruptId;
import io.nodewright.engine.lifecycle.Inspection;
import io.nodewright.engine.lifecycle.Interrupt;
import io.nodewright.engine.lifecycle.JobKey;
import io.nodewright.engine.lifecycle.JobTemplate;
import io.nodewright.engine.lifecycle.PackageSpec;
import io.nodewright.engine.lifecycle.Stage;
import io.nodewright.engine.revision.RevisionId;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeSet;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.dataformat.yaml.YAMLMapper;

/// Hashes that clusters store. If one changes, an upgrade looks like an edit, so never update an
/// expected value: each was computed by the jars of release 19182c89.
class StoredHashesTest {
  private final SortedMap<String, PackageSpec> packages = packages("full");
  private final PackageSpec app = packages.firstEntry().getValue();

  @Test
  void revisionId() {
    assertEquals("74989b16a9d10923", RevisionId.of(packages));
  }

  @Test
  void revisionIdWithTheLibrarysImpliedInterrupts() {
    assertEquals("fc6de7d12cf221b4", RevisionId.of(packages("library")));
  }

  @Test
  void envAndResourcesOfAJob() {
    JobTemplate.Requested requested =
        JobTemplate.of(app, Stage.APPLY, "agent", new TreeSet<>()).requested();

    assertEquals(
        "9dc69d47d07bf351 c4448561c5431a1a", requested.env() + " " + requested.resources());
  }

  @Test
  void idOfAServiceRestart() {
    assertEquals(
        "tuning-uid-1-79c7b69d405c3490-b629a1c1_app_2.0.0",
        interruptId(Interrupt.Type.SERVICE, "a", "b"));
  }

  @Test
  void idOfAReboot() {
    assertEquals(
        "tuning-uid-1-79c7b69d405c3490-8a7eef56_app_2.0.0", interruptId(Interrupt.Type.REBOOT));
  }

  @ParameterizedTest
  @CsvSource({"PREFLIGHT, e85d166eaf6be9c2", "RECHECK, ca997b87d98a47f1"})
  void inspectedSpec(Inspection kind, String hash) {
    assertEquals(hash, InspectionResult.hash(kind, app));
  }

  @Test
  void configChecksum() {
    assertEquals(
        "7a7ddd812cb2f39b,a.conf=8d4d1825896586cc,empty=af63c74c8601c8dd", app.checksum().digest());
  }

  @Test
  @SuppressWarnings("deprecation") // still public API
  void configDigest() {
    assertEquals(
        "7a7ddd812cb2f39b,a.conf=8d4d1825896586cc",
        io.nodewright.engine.configgate.ConfigDigest.of(app, app.configMap()));
  }

  @Test
  void jobName() {
    assertEquals(
        "tuning-app-2-0-0-post-interrupt-node-example-f7a289af",
        Names.packageJob(new JobKey("tuning", app.ref(), Stage.POST_INTERRUPT, "node.example")));
  }

  private String interruptId(Interrupt.Type type, String... services) {
    return InterruptId.create(
        "tuning-uid-1", "occasion", new Interrupt.Of(type, List.of(services)), app.ref());
  }

  private static SortedMap<String, PackageSpec> packages(String fixture) {
    JsonNode source =
        YAMLMapper.shared()
            .readTree(StoredHashesTest.class.getResourceAsStream("/mirrors/" + fixture + ".yaml"));
    JsonNode target = Conversion.target(LegacyKind.SKYHOOK, source);
    return NodeWrightViews.of(JsonMapper.shared().treeToValue(target, NodeWright.class))
        .spec()
        .packages();
  }
}
