package io.nodewright.api.resource;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.nodewright.api.internal.PackageMasking;
import io.nodewright.api.v1alpha1.NodeWright;
import io.nodewright.engine.revision.RevisionState;
import io.nodewright.engine.revision.RevisionView;
import io.nodewright.engine.revision.Revisions;
import io.nodewright.engine.snapshot.NodeWrightView;
import java.util.List;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import tools.jackson.databind.json.JsonMapper;

class PackageMaskingTest {
  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
      unknown account x7Gq2LmP9zzK           | unknown account •••••
      unknown account x7Gq2Lm... (step a.sh) | unknown account •••••... (step a.sh)
      unknown account x7Gq2LmP [truncated]   | unknown account ••••• [truncated]
      sunshine was rejected                  | ••••• was rejected
      bad line: id a81Zk0q                   | bad line: •••••
      mode performance failed...             | mode performance failed...
      """)
  void aValueOfAnEarlierRevisionIsMaskedHoweverItIsQuoted(String text, String masked) {
    NodeWrightView earlier =
        withPackages(
            """
            {"app": {"version": "1.0.0", "image": "app",
              "env": [{"name": "ID", "value": "x7Gq2LmP9zzK"}],
              "configMap": {"a.conf": "Password = 'sunshine'\\nmode = performance\\nid\\ta81Zk0q"}}}
            """);
    RevisionView revision =
        new RevisionView(
            "nw", "r", "", "", "", 1, "id", earlier.spec().packages(), RevisionState.NONE);

    assertEquals(
        masked,
        PackageMasking.masker(withPackages("{}"), new Revisions(List.of(revision))).mask(text));
  }

  private static NodeWrightView withPackages(String packages) {
    String json = "{\"metadata\": {\"name\": \"nw\"}, \"spec\": {\"packages\": " + packages + "}}";
    return NodeWrightViews.of(JsonMapper.shared().readValue(json, NodeWright.class));
  }
}
