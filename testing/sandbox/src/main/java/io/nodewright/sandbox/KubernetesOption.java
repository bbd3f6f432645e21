package io.nodewright.sandbox;

import io.nodewright.sandbox.binaries.KubernetesVersion;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine;
import picocli.CommandLine.Option;

/// The `--kubernetes` option of the sandbox and the demo.
public final class KubernetesOption {
  @Option(
      names = "--kubernetes",
      paramLabel = "VERSION",
      converter = Parser.class,
      description =
          "Kubernetes version: ${COMPLETION-CANDIDATES} (default: $NODEWRIGHT_KUBERNETES, or 1.34).")
  private @Nullable KubernetesVersion version;

  public KubernetesVersion version() {
    return version == null ? SandboxOptions.defaultKubernetes() : version;
  }

  static final class Parser implements CommandLine.ITypeConverter<KubernetesVersion> {
    @Override
    public KubernetesVersion convert(String text) {
      try {
        return KubernetesVersion.parse(text);
      } catch (IllegalArgumentException e) {
        throw new CommandLine.TypeConversionException(e.getMessage());
      }
    }
  }
}
