package io.nodewright.cli.docs;

import io.nodewright.library.Catalog;
import io.nodewright.library.ConfigKey;
import io.nodewright.library.LibraryPackage;
import java.util.stream.Collectors;

final class LibraryReference {
  private LibraryReference() {}

  static String render() {
    Markdown page = new Markdown("Standard library", "the schemas in library/");
    page.block(
        "These are the `configMap` keys of each package. All are optional. Start with the [guide](../guides/standard-library.md).");
    for (String name : Catalog.names()) {
      LibraryPackage latest = Catalog.resolve(name);
      page.block("## " + name);
      page.block(
          "Image: `%s`. Versions: %s."
              .formatted(latest.image(), String.join(", ", Catalog.versions(name))));
      page.block(latest.summary() + ".\n" + latest.description());
      page.table("Key", "Meaning", "Example");
      for (ConfigKey key : latest.keys()) {
        page.row(
            Markdown.code(key.title()),
            key.description().replace('\n', ' '),
            key.example().lines().map(Markdown::code).collect(Collectors.joining("<br>")));
      }
    }
    return page.toString();
  }
}
