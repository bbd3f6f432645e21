package io.nodewright.api.legacy;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.nodewright.api.admission.PolicyPresence;
import io.nodewright.api.admission.Review;
import java.util.Map;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import tools.jackson.databind.JsonNode;
import tools.jackson.dataformat.yaml.YAMLMapper;

class LegacyRulesTest {

  private static final String SKYHOOK =
      """
      metadata: {name: tuning, annotations: {}}
      spec:
        serial: false
        packages:
          grub:
            name: grub
            version: 1.2.3
            image: example/grub:1.2.3
            gracefulShutdown: 5m0s
            resources: {cpuRequest: 1, cpuLimit: 1, memoryRequest: 1Gi, memoryLimit: 1Gi}
      """;

  private final LegacyRules unmigrated =
      new LegacyRules(LegacyKind.SKYHOOK, _ -> false, _ -> PolicyPresence.MISSING);
  private final LegacyRules migrated =
      new LegacyRules(LegacyKind.SKYHOOK, _ -> true, _ -> PolicyPresence.MISSING);

  @ParameterizedTest(name = "changing {0} to {1}")
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
      1Gi           | 1024Mi                               | ''
      5m0s          | 5m                                   | ''
      name: grub    | ''                                   | ''
      serial: false | ''                                   | ''
      {}            | {team: gpu}                          | ''
      {}            | {skyhook.nvidia.com/pause: ""}       | ''
      {}            | {skyhook.nvidia.com/pause: "true"}   | V50
      {}            | {skyhook.nvidia.com/disable: "true"} | V50
      1Gi           | 2Gi                                  | V50
      1.2.3         | 1.2.4                                | V50
      """)
  void update(String from, String to, String violated) {
    JsonNode updated = json(SKYHOOK.replace(from, to));
    Review review = migrated.onUpdate(json(SKYHOOK), updated);

    assertEquals(violated, rules(review));
    assertEquals("W8", review.warnings().getFirst().rule());
    assertEquals("", rules(unmigrated.onUpdate(json(SKYHOOK), updated)));
  }

  @ParameterizedTest(name = "changing {0} to {1} before a create")
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
      grub:1.2.3    | grub                                                | ''
      grub:1.2.3    | grub:latest                                         | ''
          grub:1.2.3    | grub@sha256:0                                       | V11
      serial: false | deploymentPolicy: absent                            | V22
      serial: false | priority: high                                      | V26
      tuning        | a-name-that-is-longer-than-fifty-characters-in-total | V28
      """)
  void create(String from, String to, String violated) {
    assertEquals(violated, rules(unmigrated.onCreate(json(SKYHOOK.replace(from, to)))));
  }

  @Test
  void warnsAboutARecreatedSkyhook() {
    assertEquals(
        "nodewrights.nodewright.nvidia.com/tuning already exists; it takes this spec only if it is an unedited mirror",
        migrated.onCreate(json(SKYHOOK)).warnings().getLast().message());
  }

  @Test
  void aManifestWithAStrayTagStillApplies() {
    Review review =
        migrated.onUpdate(json(SKYHOOK), json(SKYHOOK.replace("grub:1.2.3", "grub:latest")));

    assertEquals("", rules(review));
    assertTrue(review.warnings().getLast().message().contains("version 1.2.3 is pulled"));
  }

  @Test
  void aTerminatingObjectIsNotChecked() {
    assertEquals(
        Review.ACCEPTED,
        migrated.onUpdate(json(SKYHOOK), json("metadata: {name: tuning, deletionTimestamp: now}")));
  }

  @ParameterizedTest(name = "Skyhook status \"{0}\" blocks the migration: {1}")
  @CsvSource({
    "in_progress, true",
    "erroring, true",
    "blocked, true",
    "waiting, true",
    "unknown, true",
    "complete, false",
    "paused, false",
    "disabled, false",
    "'', false"
  })
  void hold(String status, boolean holds) {
    assertEquals(holds, MigrationHold.ofSkyhooks(Map.of("tuning", status)).isPresent());
  }

  private static String rules(Review review) {
    return review.violations().stream().map(each -> each.rule()).collect(Collectors.joining(" "));
  }

  private static JsonNode json(String yaml) {
    return YAMLMapper.shared().readTree(yaml);
  }
}
