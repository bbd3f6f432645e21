package io.nodewright.agent;

import static org.junit.jupiter.api.Assertions.assertTrue;

import io.nodewright.agent.host.HostRoot;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;

@EnabledOnOs(OS.LINUX)
class ConcurrentDirectoriesTest {

  @Test
  void twoAgentsCreateTheSameDirectories(@TempDir Path directory)
      throws ExecutionException, InterruptedException {
    HostRoot root = new HostRoot(directory);
    Callable<Void> create =
        () -> {
          for (int i = 0; i < 200; i++) {
            root.createDirectories("/" + i + "/a/b/c/d");
          }
          return null;
        };
    try (ExecutorService threads = Executors.newFixedThreadPool(2)) {
      for (Future<Void> each : threads.invokeAll(List.of(create, create))) {
        each.get();
      }
    }
    assertTrue(Files.isDirectory(directory.resolve("199/a/b/c/d")));
  }
}
