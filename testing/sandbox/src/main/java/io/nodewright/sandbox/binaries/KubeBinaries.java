package io.nodewright.sandbox.binaries;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/// Provides the control plane and test tools: from the cache, conda-forge, Debian or a Go build.
public final class KubeBinaries {
  private final Map<String, String> environment;
  private final KubernetesVersion kubernetes;
  private final boolean buildEtcd;
  private final ProgramCache cache;

  private KubeBinaries(Map<String, String> environment, KubernetesVersion kubernetes) {
    this.environment = Map.copyOf(environment);
    this.kubernetes = kubernetes;
    String etcd = environment.getOrDefault("NODEWRIGHT_ETCD", "");
    this.buildEtcd = etcd.equals("3.6");
    if (!buildEtcd && !etcd.isEmpty()) {
      throw new IllegalArgumentException(
          "NODEWRIGHT_ETCD: \"%s\" is not available; use 3.6 or leave it unset".formatted(etcd));
    }
    this.cache =
        new ProgramCache(
            ProgramCache.caches(environment)
                .resolve("nodewright-kube")
                .resolve(kubernetes.gitVersion() + (buildEtcd ? "-etcd3.6" : "")));
  }

  /// Reads `XDG_CACHE_HOME`, `NODEWRIGHT_KUBERNETES` and `NODEWRIGHT_ETCD`. Set
  /// `NODEWRIGHT_ETCD=3.6` to build etcd from source. With conda-forge's etcd 3.4, which lacks
  /// watch progress requests, the API server cannot serve consistent lists from its cache.
  ///
  /// @throws IllegalArgumentException if a version is not available
  public static KubeBinaries of(Map<String, String> environment) throws IOException {
    String version = environment.getOrDefault("NODEWRIGHT_KUBERNETES", "");
    return new KubeBinaries(
        environment,
        version.isEmpty() ? KubernetesVersion.DEFAULT : KubernetesVersion.parse(version));
  }

  /// The same settings with another Kubernetes version.
  public KubeBinaries withKubernetes(KubernetesVersion version) {
    return new KubeBinaries(environment, version);
  }

  /// The version of the Kubernetes programs that [#provide] returns.
  public KubernetesVersion kubernetes() {
    return kubernetes;
  }

  /// Returns a directory that contains all `programs`. Safe to call from several processes.
  ///
  /// @throws IOException if a program can be neither installed nor built
  public Path provide(List<KubeProgram> programs) throws IOException {
    for (KubeProgram requested : programs) {
      KubeProgram program = requested.at(kubernetes);
      if (!cache.has(program)) {
        cache.exclusively(() -> installIfMissing(program));
      }
    }
    return cache.folder();
  }

  private void installIfMissing(KubeProgram program) throws IOException {
    if (cache.has(program)) {
      return;
    }
    boolean sourceOnly = program.partOfKubernetes() && kubernetes.builtFromSource();
    Optional<Path> bin = sourceOnly ? Optional.empty() : installFromConda(program);
    if (bin.isPresent()) {
      cache.link(program, bin.get().resolve(program.upstreamName()));
    } else if (program.equals(KubeProgram.REGISTRY) && DebianPackages.available()) {
      cache.link(program, DebianPackages.program("docker-registry"));
    } else {
      GoBuild.find(environment, cache, program)
          .build(
              program,
              sourceOnly || program.equals(KubeProgram.REGISTRY) ? GoBuild.UNOPTIMIZED : List.of());
    }
  }

  private Optional<Path> installFromConda(KubeProgram program) throws IOException {
    Optional<CondaPackage> conda = CondaPackage.containing(program);
    if (conda.isEmpty() || (buildEtcd && program.name().equals("etcd"))) {
      return Optional.empty();
    }
    return conda.get().install(environment);
  }
}
