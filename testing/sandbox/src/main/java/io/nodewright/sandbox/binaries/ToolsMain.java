package io.nodewright.sandbox.binaries;

import java.io.IOException;
import java.util.ArrayList;
import java.util.List;

/// Installs the control plane, kubectl and Helm for `./nodewright`.
public final class ToolsMain {
  private ToolsMain() {}

  /// Prints the directory of the programs, or exits with 1.
  public static void main(String[] arguments) {
    System.setProperty("logback.configurationFile", "io/nodewright/sandbox/sandbox-logback.xml");
    List<KubeProgram> programs = new ArrayList<>(KubeProgram.ALL);
    programs.add(KubeProgram.HELM);
    try {
      System.out.println(KubeBinaries.of(System.getenv()).provide(programs));
    } catch (IOException | IllegalArgumentException e) {
      System.err.println("nodewright: " + e.getMessage());
      System.exit(1);
    }
  }
}
