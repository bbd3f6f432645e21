package io.nodewright.oci.layer;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;

/// Reads back the archives that [TarWriter] writes.
class TarWriterTest {
  private static final String LONG = "a-name-that-is-far-longer-than-fits/".repeat(4) + "file";

  @Test
  @DisplayName("files, directories and symlinks survive a round trip, even with long names")
  void comeBack() throws IOException {
    ByteArrayOutputStream archive = new ByteArrayOutputStream();
    try (TarWriter tar = new TarWriter(archive)) {
      tar.folder("etc", 0755);
      tar.file("etc/motd", 0640, "hello".getBytes(StandardCharsets.UTF_8));
      tar.file(LONG, 0600, new byte[1000]);
      tar.link("lib", "usr/lib");
      tar.link("far", LONG);
    }
    List<String> found = new ArrayList<>();
    new TarReader(new ByteArrayInputStream(archive.toByteArray()))
        .each(
            (entry, _) -> {
              var header = entry.header();
              found.add(
                  "%c %s %o %d %d %d -> %s"
                      .formatted(
                          header.getLinkFlag(),
                          entry.path(),
                          header.getMode(),
                          header.getLongUserId(),
                          header.getLongGroupId(),
                          header.getSize(),
                          header.getLinkName()));
            });
    assertEquals(
        List.of(
            "5 etc 755 0 0 0 -> ",
            "0 etc/motd 640 0 0 5 -> ",
            "0 " + LONG + " 600 0 0 1000 -> ",
            "2 lib 777 0 0 0 -> usr/lib",
            "2 far 777 0 0 0 -> " + LONG),
        found);
  }
}
