package io.nodewright.images.program;

import java.io.IOException;
import java.util.List;

/// Describes the image of one Java program.
///
/// @param name the name of both the module and the image
/// @param javaModules the JDK modules to link, including any diagnostic tools
/// @param debianPackages the packages to install; their dependencies are added
/// @param user as `uid:gid`
/// @param training the run that produces its AOT cache
public record ImageDefinition(
    String name,
    String title,
    String description,
    String mainClass,
    List<String> flags,
    List<String> javaModules,
    List<String> debianPackages,
    String user,
    AotTraining training) {

  /// The operator's image has only the C library and no shell, to minimize the attack surface.
  public static final ImageDefinition OPERATOR =
      new ImageDefinition(
          "operator",
          "NodeWright operator",
          "Rolls changes out to the hosts of a Kubernetes cluster.",
          "io.nodewright.operator.OperatorMain",
          List.of(
              "-XX:+UseSerialGC",
              // Leave half of the pod's memory (512 MiB by default) for classes, compiled code and
              // threads.
              "-XX:MaxRAMPercentage=50",
              "-XX:+UseCompactObjectHeaders",
              // Use only the C1 compiler, because C2 needs much more native memory.
              "-XX:TieredStopAtLevel=1",
              "-XX:TrimNativeHeapInterval=30000",
              "-XX:+ExitOnOutOfMemoryError",
              "-XX:-UsePerfData",
              "--enable-native-access=ALL-UNNAMED"),
          List.of(
              "java.logging",
              "java.management",
              "java.naming",
              "java.net.http",
              "java.sql",
              "java.xml",
              "jdk.httpserver",
              "jdk.jcmd",
              "jdk.jfr",
              "jdk.management"),
          List.of("base-files", "libc6"),
          "10001:10001",
          new OperatorTraining());

  /// The agent's image includes a shell and core utilities, for steps that run in the container
  /// rather than on the host.
  public static final ImageDefinition AGENT =
      new ImageDefinition(
          "agent",
          "NodeWright agent",
          "Runs the steps of one package on one host.",
          "io.nodewright.agent.AgentMain",
          List.of(
              "-XX:+UseSerialGC",
              "-XX:TieredStopAtLevel=1",
              "-XX:-UsePerfData",
              "-Xmx48m",
              "--enable-native-access=ALL-UNNAMED"),
          List.of("java.base"),
          List.of(
              "base-files",
              "bash",
              "coreutils",
              "dash",
              "diffutils",
              "findutils",
              "grep",
              "libc-bin", // the C.UTF-8 locale
              "mawk",
              "sed"),
          "0:0", // chroot needs root
          new AgentTraining());

  public static final List<ImageDefinition> ALL = List.of(OPERATOR, AGENT);

  public ImageDefinition {
    flags = List.copyOf(flags);
    javaModules = List.copyOf(javaModules);
    debianPackages = List.copyOf(debianPackages);
  }

  /// A representative run of a program, from which the JVM creates its AOT cache.
  @FunctionalInterface
  public interface AotTraining {
    /// Runs the program through a typical startup and waits for it to exit.
    ///
    /// @param java the command that starts the program, without program arguments
    void run(List<String> java) throws IOException;
  }
}
