package io.nodewright.api.resource;

import io.nodewright.api.internal.PackageMasking;
import io.nodewright.engine.revision.Revisions;
import io.nodewright.engine.snapshot.NodeWrightView;
import java.util.List;
import java.util.stream.Stream;

/// Masks the packages' `env` and `configMap` values in text.
///
/// @deprecated an internal utility, kept only for existing programs
@Deprecated
public record Redaction(List<String> values) {

  public Redaction {
    values = List.copyOf(values);
  }

  public static Redaction of(NodeWrightView view, Revisions revisions) {
    return new Redaction(PackageMasking.forms(view, revisions).distinct().toList());
  }

  public static Redaction union(Stream<Redaction> redactions) {
    return new Redaction(redactions.flatMap(each -> each.values().stream()).distinct().toList());
  }

  public String apply(String text) {
    return PackageMasking.masker(values.stream()).mask(text);
  }
}
