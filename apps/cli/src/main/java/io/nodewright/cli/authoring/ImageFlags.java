package io.nodewright.cli.authoring;

import io.nodewright.cli.console.UsageFailure;
import io.nodewright.oci.image.Architecture;
import io.nodewright.oci.registry.ImagePuller;
import io.nodewright.oci.registry.Registry;
import io.nodewright.oci.registry.RegistryLogins;
import io.nodewright.packages.image.BaseImage;
import io.nodewright.packages.image.BaseLayers;
import java.io.IOException;
import java.nio.file.Path;
import picocli.CommandLine.Option;

/// The flags that select a base image.
final class ImageFlags {

  @Option(
      names = "--base",
      paramLabel = "<image>",
      description =
          "Base image or parent package: REGISTRY/NAME:TAG, an OCI layout or archive, or"
              + " this-computer for this machine's sh, mkdir and cp.")
  private String base = "";

  @Option(
      names = "--platform",
      paramLabel = "<linux/arch>",
      description =
          "Platform of the nodes, such as linux/arm64 (default: this machine's architecture).")
  private String platform = "linux/" + Architecture.current();

  @Option(
      names = "--plain-http",
      description = "Pull the base image without TLS (always the case for localhost).")
  private boolean plain;

  boolean given() {
    return !base.isEmpty();
  }

  BaseLayers fetch(AuthoringContext context, Path work) throws IOException {
    if (!platform.matches("linux/([a-z0-9]+|arm64/v8)")) {
      throw new UsageFailure(
          "invalid --platform \"%s\": expected one platform, such as linux/amd64 or linux/arm64"
              .formatted(platform));
    }
    RegistryLogins logins = new RegistryLogins(context.environment(), context.console()::warning);
    return BaseImage.parse(
            base,
            image ->
                new ImagePuller(
                    image,
                    plain,
                    logins.find(Registry.parse(image.registry(), plain), image.name())))
        .fetch(platform.split("/", -1)[1], work);
  }

  /// Returns `folder` merged with the base image if that image is itself a package, and otherwise
  /// `folder` unchanged.
  Path merge(AuthoringContext context, Path folder, Path work) throws IOException {
    return given() ? fetch(context, work).merge(folder, work) : folder;
  }
}
