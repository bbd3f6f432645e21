package io.nodewright.systemtest;

import io.nodewright.sandbox.Sandbox;
import io.nodewright.sandbox.SandboxOptions;
import io.nodewright.sandbox.TestFolder;
import io.nodewright.sandbox.TestSandboxes;
import java.io.IOException;
import java.io.UncheckedIOException;
import org.junit.jupiter.api.extension.ExtensionContext;
import org.junit.jupiter.api.extension.ExtensionContext.Namespace;
import org.junit.jupiter.api.extension.ParameterContext;
import org.junit.jupiter.api.extension.ParameterResolver;

/// Injects one [Sandbox] per JVM, with the CRDs but without nodes or an operator. Tests that share
/// it must use unique object names.
public final class SharedControlPlane implements ParameterResolver {
  @Override
  public boolean supportsParameter(ParameterContext parameter, ExtensionContext context) {
    return parameter.getParameter().getType() == Sandbox.class;
  }

  @Override
  public Sandbox resolveParameter(ParameterContext parameter, ExtensionContext context) {
    return context
        .getRoot()
        .getStore(Namespace.GLOBAL)
        .computeIfAbsent(RunningSandbox.class, _ -> start(), RunningSandbox.class)
        .sandbox();
  }

  private static RunningSandbox start() {
    TestFolder folder = new TestFolder();
    try {
      Sandbox sandbox = TestSandboxes.start(SandboxOptions.in(folder.path()));
      return new RunningSandbox(sandbox, folder);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  private record RunningSandbox(Sandbox sandbox, TestFolder folder) implements AutoCloseable {
    @Override
    public void close() {
      sandbox.close();
      folder.close();
    }
  }
}
