package io.nodewright.systemtest.checkout;

import static java.lang.foreign.ValueLayout.JAVA_INT;
import static java.lang.foreign.ValueLayout.JAVA_LONG;

import java.lang.foreign.Arena;
import java.lang.foreign.FunctionDescriptor;
import java.lang.foreign.Linker;
import java.lang.foreign.MemorySegment;
import java.lang.invoke.MethodHandle;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.LongStream;

/// Runs a command under a seccomp filter that refuses some x86-64 system calls.
enum ContainerFilter {
  /// `unshare`, `setns`, `mount`, `umount2` and `pivot_root`, as in a default container.
  NO_NAMESPACES("272,308,165,166,155"),
  /// Only `pivot_root`, the last call that a host needs: namespaces can be created.
  NO_PIVOT_ROOT("155");

  private static final long SET_SECCOMP = 22;
  private static final long SET_NO_NEW_PRIVS = 38;
  private static final long MODE_FILTER = 2;

  // BPF instructions, with the operand in the upper half.
  private static final long LOAD_CALL_NUMBER = 0x20;
  private static final long SKIP_NEXT_UNLESS_EQUAL = 0x0100_0015;
  private static final long RETURN_EPERM = 0x0005_0001_0000_0006L;
  private static final long RETURN_ALLOW = 0x7fff_0000_0000_0006L;

  private final String calls;

  ContainerFilter(String calls) {
    this.calls = calls;
  }

  ProcessBuilder around(ProcessBuilder builder) {
    List<String> command = new ArrayList<>(java(ContainerFilter.class, calls).command());
    command.addAll(builder.command());
    return builder.command(command);
  }

  static ProcessBuilder java(Class<?> main, String... arguments) {
    ProcessBuilder builder =
        new ProcessBuilder(
            Path.of(System.getProperty("java.home"), "bin", "java").toString(),
            "--enable-native-access=ALL-UNNAMED",
            "-XX:TieredStopAtLevel=1",
            "-cp",
            System.getProperty("java.class.path"),
            main.getName());
    builder.command().addAll(List.of(arguments));
    return builder;
  }

  public static void main(String[] arguments) throws Throwable {
    LongStream.Builder program = LongStream.builder().add(LOAD_CALL_NUMBER);
    for (String call : arguments[0].split(",", -1)) {
      program.add((Long.parseLong(call) << 32) | SKIP_NEXT_UNLESS_EQUAL).add(RETURN_EPERM);
    }
    long[] instructions = program.add(RETURN_ALLOW).build().toArray();
    MemorySegment code = Arena.global().allocateFrom(JAVA_LONG, instructions);
    MemorySegment filter =
        Arena.global().allocateFrom(JAVA_LONG, instructions.length, code.address());
    prctl(SET_NO_NEW_PRIVS, 1, 0);
    prctl(SET_SECCOMP, MODE_FILTER, filter.address());
    List<String> command = List.of(arguments).subList(1, arguments.length);
    System.exit(new ProcessBuilder(command).inheritIO().start().waitFor());
  }

  @SuppressWarnings("restricted") // the signature is that of prctl(2)
  private static void prctl(long option, long first, long second) throws Throwable {
    Linker linker = Linker.nativeLinker();
    MethodHandle prctl =
        linker.downcallHandle(
            linker.defaultLookup().findOrThrow("prctl"),
            FunctionDescriptor.of(JAVA_INT, JAVA_LONG, JAVA_LONG, JAVA_LONG, JAVA_LONG, JAVA_LONG));
    if ((int) prctl.invokeExact(option, first, second, 0L, 0L) != 0) {
      throw new IllegalStateException("prctl " + option + " failed");
    }
  }
}
