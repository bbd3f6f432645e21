package io.nodewright.engine.snapshot;

/// An annotation as stored, with its parsed value.
///
/// @param text [NodeRecord#ABSENT] if there is no such annotation
public record ParsedAnnotation<T>(String text, T value) {

  public boolean present() {
    return !text.equals(NodeRecord.ABSENT);
  }
}
