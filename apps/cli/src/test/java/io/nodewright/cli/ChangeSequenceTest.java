package io.nodewright.cli;

import static org.junit.jupiter.api.DynamicTest.dynamicTest;

import io.nodewright.cli.sequence.Sequence;
import io.nodewright.cli.sequence.SequenceCluster;
import io.nodewright.sandbox.process.FolderRemoval;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.TestFactory;

/// Checks that after any sequence of changes, a Ready NodeWright means that the hosts match its
/// spec.
///
/// `-Dsequence.seeds=3,10-20` selects other seeds, and `-Dsequence.parallel` how many run at once.
@Tag("sandbox")
@Tag("slow")
class ChangeSequenceTest {
  /// Seeds whose sequences include a downgrade after a failed upgrade, and the loss of the
  /// NodeWright's status while config interrupts are pending.
  private static final String DEFAULT_SEEDS = "2,12";

  private final List<Sequence> sequences =
      seeds(System.getProperty("sequence.seeds", DEFAULT_SEEDS)).mapToObj(Sequence::of).toList();
  private final ExecutorService executor =
      Executors.newFixedThreadPool(Integer.getInteger("sequence.parallel", 2));
  private final Path folder = Files.createTempDirectory("nodewright-sequences");
  private final SequenceCluster cluster =
      new SequenceCluster(folder, sequences, ChangeSequenceTest::plugin);

  ChangeSequenceTest() throws IOException {}

  @AfterEach
  void close() throws IOException {
    executor.close();
    cluster.close();
    if (Boolean.getBoolean("sequence.keep")) {
      System.out.println("The logs and hosts are in " + folder);
    } else {
      FolderRemoval.of(folder);
    }
  }

  @TestFactory
  List<DynamicTest> hostsMatchTheSpecWhenReady() {
    List<DynamicTest> tests = new ArrayList<>();
    for (Sequence sequence : sequences) {
      Future<String> log = executor.submit(() -> cluster.run(sequence));
      tests.add(dynamicTest("seed " + sequence.seed(), () -> report(log)));
    }
    return tests;
  }

  private static void report(Future<String> log) throws Throwable {
    try {
      System.out.println(log.get());
    } catch (ExecutionException e) {
      throw e.getCause() == null ? e : e.getCause();
    }
  }

  private static LongStream seeds(String list) {
    return Stream.of(list.split(",", -1))
        .map(range -> range.split("-", 2))
        .flatMapToLong(
            ends ->
                LongStream.rangeClosed(
                    Long.parseLong(ends[0]), Long.parseLong(ends[ends.length - 1])))
        .distinct();
  }

  private static Optional<String> plugin(Path kubeconfig, String... arguments) {
    CommandResult result = CommandResult.of(Map.of("KUBECONFIG", kubeconfig.toString()), arguments);
    return result.code() == 0 ? Optional.empty() : Optional.of(result.err());
  }
}
