package io.nodewright.agent;

import io.nodewright.agent.json.JsonStrings;
import java.util.LinkedHashMap;
import java.util.Map;

/// Builds a config.json step for tests. By default it runs on the host, accepts exit code 0 and has
/// no arguments. Any field can be omitted or replaced with arbitrary JSON.
final class StepJson {

  private final Map<String, String> fields = new LinkedHashMap<>();

  private StepJson(String path) {
    with("name", JsonStrings.quote("a-step"));
    with("path", JsonStrings.quote(path));
    with("arguments", "[]");
    with("returncodes", "[0]");
    with("on_host", "true");
    with("idempotence", "false");
    with("upgrade_step", "false");
  }

  static StepJson aStep(String path) {
    return new StepJson(path);
  }

  StepJson with(String field, String json) {
    fields.put(field, json);
    return this;
  }

  StepJson without(String field) {
    fields.remove(field);
    return this;
  }

  StepJson arguments(String... arguments) {
    StringBuilder json = new StringBuilder();
    for (String argument : arguments) {
      json.append(json.isEmpty() ? "" : ", ").append(JsonStrings.quote(argument));
    }
    return with("arguments", "[" + json + "]");
  }

  StepJson codes(String codes) {
    return with("returncodes", "[" + codes + "]");
  }

  StepJson inContainer() {
    return with("on_host", "false");
  }

  StepJson alwaysRuns() {
    return with("idempotence", "true");
  }

  StepJson upgradeStep() {
    return with("upgrade_step", "true");
  }

  String json() {
    return PackageJson.object(fields);
  }
}
