package io.nodewright.images;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

final class ProjectVersion {
  private static final Pattern VERSION = Pattern.compile("<revision>([^<]+)</revision>");

  private ProjectVersion() {}

  static String of(Path folder) throws IOException {
    Path file = folder.resolve("pom.xml");
    Matcher matcher = VERSION.matcher(Files.readString(file));
    if (!matcher.find()) {
      throw new IOException(file + ": no version found");
    }
    return matcher.group(1).strip();
  }
}
