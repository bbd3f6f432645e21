package io.nodewright.operator.permissions;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;

import io.nodewright.operator.settings.InvalidSettingsException;
import io.nodewright.operator.settings.OperatorSettings;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/// The messages about missing RBAC permissions.
class PermissionCheckTest {

  @Test
  @DisplayName("the message names the verb, resource, API group, scope and remedy")
  void namesWhatIsMissing() throws InvalidSettingsException {
    assertEquals(
        List.of(
            "patch on nodes/status (API group \"\") at cluster scope: without it node conditions are not updated. Reapply the chart's roles (helm"
                + " upgrade), or add {apiGroups: [\"\"], resources: [nodes/status], verbs: [patch]}"
                + " to ClusterRole <fullname>-manager-role"),
        PermissionCheck.missing(
            needed(), permission -> !permission.resource().equals("nodes/status")));
  }

  @Test
  @DisplayName("missing verbs are reported on one line per resource and API group")
  void oneLineForEachResource() throws InvalidSettingsException {
    List<String> lines =
        PermissionCheck.missing(needed(), permission -> !permission.resource().equals("events"));

    assertEquals(3, lines.size(), lines::toString);
    assertEquals(
        List.of(
            "create on events (API group \"\")",
            "create on events (API group events.k8s.io)",
            "list on events (API group \"\")"),
        lines.stream().map(line -> line.substring(0, line.indexOf(')') + 1)).toList());
  }

  @Test
  @DisplayName("a permission on a single object is checked by name, and the message names the Role")
  void checksByName() throws InvalidSettingsException {
    List<String> lines =
        PermissionCheck.missing(
            needed(),
            permission -> !permission.verb().equals("update") || !permission.name().equals("cert"));

    assertEquals(1, lines.size(), lines::toString);
    assertEquals(
        "to Role <fullname>-manager-role",
        lines.getFirst().substring(lines.getFirst().lastIndexOf("to Role")));
  }

  @Test
  @DisplayName("nothing is reported when all permissions are granted")
  void silent() throws InvalidSettingsException {
    assertEquals(List.of(), PermissionCheck.missing(needed(), _ -> true));
  }

  @ParameterizedTest(name = "with {0}={1}, no permission on {2} is required")
  @CsvSource({
    "ENABLE_WEBHOOKS, false, secrets",
    "ENABLE_WEBHOOKS, false, validatingwebhookconfigurations",
    "LEADER_ELECTION, false, leases"
  })
  void onlyWhatIsUsed(String variable, String value, String resource)
      throws InvalidSettingsException {
    assertFalse(
        needed(variable, value).stream().anyMatch(grant -> grant.resource().equals(resource)));
  }

  private static List<RbacRule> needed(String... more) throws InvalidSettingsException {
    Map<String, String> environment =
        new TreeMap<>(Map.of("AGENT_IMAGE", "example.com/agent:1", "WEBHOOK_SECRET_NAME", "cert"));
    for (int i = 0; i < more.length; i += 2) {
      environment.put(more[i], more[i + 1]);
    }
    return RequiredPermissions.of(
        OperatorSettings.from(environment), List.of("validating"), List.of("mutating"));
  }
}
