package io.nodewright.api.internal;

import io.nodewright.engine.lifecycle.PackageSpec;
import io.nodewright.engine.revision.Revisions;
import io.nodewright.engine.snapshot.NodeWrightView;
import io.nodewright.masking.Masker;
import io.nodewright.masking.SensitiveForms;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import tools.jackson.databind.json.JsonMapper;

/// Masks a NodeWright's own `env` and `configMap` values in the logs and messages that quote its
/// steps. The agent has already masked the values of Secrets and ConfigMaps.
public final class PackageMasking {
  private static final String MASK = "•••••";

  private PackageMasking() {}

  /// Includes the values of earlier revisions, whose steps may still be running or be quoted as the
  /// cause of a rollback.
  public static Stream<String> forms(NodeWrightView view, Revisions revisions) {
    List<PackageSpec> packages = new ArrayList<>(view.spec().packages().values());
    packages.addAll(view.rollback().abandoned());
    revisions.all().forEach(each -> packages.addAll(each.packages().values()));
    return Stream.concat(
        packages.stream()
            .flatMap(spec -> spec.env().stream())
            .distinct()
            .flatMap(
                entry ->
                    SensitiveForms.ofSetting(
                        entry.name(),
                        JsonMapper.shared()
                            .readTree(entry.definition())
                            .path("value")
                            .stringValue(""))),
        packages.stream()
            .flatMap(spec -> spec.configMap().entrySet().stream())
            .distinct()
            .flatMap(file -> SensitiveForms.ofSetting(file.getKey(), file.getValue())));
  }

  public static Masker masker(Stream<String> forms) {
    return new Masker(Stream.empty(), forms, MASK);
  }

  public static Masker masker(NodeWrightView view, Revisions revisions) {
    return masker(forms(view, revisions));
  }
}
