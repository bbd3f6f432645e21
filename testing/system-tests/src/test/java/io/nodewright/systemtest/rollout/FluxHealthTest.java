package io.nodewright.systemtest.rollout;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.cel.bundle.Cel;
import dev.cel.bundle.CelFactory;
import dev.cel.common.CelException;
import dev.cel.common.types.SimpleType;
import dev.cel.parser.CelStandardMacro;
import io.fabric8.kubernetes.api.model.GenericKubernetesResource;
import io.fabric8.kubernetes.client.utils.KubernetesSerialization;
import java.io.IOException;
import java.nio.file.Files;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/// Evaluates the sample's expressions as Flux does: each top-level field is a variable.
class FluxHealthTest {
  private static final Cel CEL =
      CelFactory.plannerCelBuilder()
          .setStandardMacros(CelStandardMacro.STANDARD_MACROS)
          .addVar("metadata", SimpleType.DYN)
          .addVar("status", SimpleType.DYN)
          .build();

  @ParameterizedTest
  @CsvSource({
    "Ready, True, NodesConverged, 2, true, false",
    "Ready, False, AwaitingMaintenanceWindow, 2, true, false",
    "Ready, False, AwaitingMaintenanceWindow, 1, false, false",
    "Ready, False, Progressing, 2, false, false",
    "Stalled, True, DrainTimeout, 2, false, true",
    "Stalled, True, DrainTimeout, 1, false, false"
  })
  void judgesTheCurrentGeneration(
      String type, String status, String reason, long observed, boolean current, boolean failed)
      throws IOException, CelException {
    Map<String, Object> condition =
        Map.of("type", type, "status", status, "reason", reason, "observedGeneration", observed);
    Map<String, Object> object =
        Map.of(
            "metadata",
            Map.of("generation", 2L),
            "status",
            Map.of("conditions", List.of(condition)));

    assertEquals(current, evaluate("current", object));
    assertEquals(failed, evaluate("failed", object));
  }

  private static Object evaluate(String key, Map<String, Object> object)
      throws IOException, CelException {
    String sample =
        Files.readString(RolloutCluster.project().resolve("samples/gitops/flux-health.yaml"));
    String expression =
        new KubernetesSerialization()
            .unmarshal(sample, GenericKubernetesResource.class)
            .get("spec", "healthCheckExprs", 0, key);
    return CEL.createProgram(CEL.compile(expression).getAst()).eval(object);
  }
}
