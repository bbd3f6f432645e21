package io.nodewright.cli.plan;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.nodewright.api.Keys;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Locale;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

class ManifestSchemasTest {
  @ParameterizedTest
  @EnumSource
  void theSchemasForEditorsAreCurrent(PlanInputKind kind) throws IOException {
    Path file = Path.of("../../schemas", kind.kind().toLowerCase(Locale.ROOT) + "_v1alpha1.json");
    String schema = ManifestSchemas.of(Keys.GROUP_VERSION, kind.kind()).toPrettyString() + "\n";
    if (System.getProperty("golden.update") != null) {
      Files.writeString(file, schema);
    }
    assertEquals(schema, Files.readString(file), "regenerate it with -Dgolden.update");
  }
}
