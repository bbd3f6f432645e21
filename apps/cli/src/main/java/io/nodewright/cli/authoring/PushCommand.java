package io.nodewright.cli.authoring;

import io.nodewright.cli.console.Failure;
import io.nodewright.cli.console.JsonYamlPrinter;
import io.nodewright.cli.console.UsageFailure;
import io.nodewright.oci.image.ImageLayout;
import io.nodewright.oci.image.ImageSource;
import io.nodewright.oci.registry.DockerConfig;
import io.nodewright.oci.registry.ImagePusher;
import io.nodewright.oci.registry.Registry;
import io.nodewright.packages.trial.WorkFolder;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import tools.jackson.databind.node.ObjectNode;

@Command(
    name = "push",
    description = {
      "Push a package image to a registry.",
      "Uses the credentials in ~/.docker/config.json, as written by docker login."
    },
    customSynopsis = "${ROOT-COMMAND-NAME} package push <layout or archive…> <name:tag> [flags]",
    footer = {
      "",
      "Examples:",
      "  kubectl nodewright package push image registry.example/team/kernel-tune:1.0.0",
      "  kubectl nodewright package push amd64.tar arm64.tar localhost:5000/kernel-tune:1.0.0"
    })
public final class PushCommand implements Callable<Integer> {

  private final AuthoringContext context;

  @Option(names = "--plain-http", description = "Use HTTP instead of HTTPS. Implied for localhost.")
  private boolean plain;

  @Parameters(arity = "0..*", hidden = true)
  private List<String> arguments = new ArrayList<>();

  public PushCommand(AuthoringContext context) {
    this.context = context;
  }

  @Override
  public Integer call() {
    if (arguments.size() < 2) {
      throw new UsageFailure("accepts at least 2 argument(s), received " + arguments.size());
    }
    ImageName as = ImageName.parse(arguments.getLast());
    try (WorkFolder work = WorkFolder.make("")) {
      Registry registry = Registry.parse(as.registry(), plain);
      push(images(work.path()), registry, as);
    } catch (IOException e) {
      throw AuthoringContext.failure(e);
    } catch (IllegalArgumentException e) {
      throw new Failure(String.valueOf(e.getMessage()));
    }
    return 0;
  }

  private List<ImageLayout> images(Path work) throws IOException {
    Map<String, ImageLayout> byArchitecture = new TreeMap<>();
    for (String source : arguments.subList(0, arguments.size() - 1)) {
      ImageLayout image =
          new ImageSource(Path.of(source)).layout(Files.createTempDirectory(work, "image"));
      if (byArchitecture.put(image.architecture(), image) != null) {
        throw new Failure(
            "%s: a second image for linux/%s; pass one per platform"
                .formatted(source, image.architecture()));
      }
    }
    return List.copyOf(byArchitecture.values());
  }

  private void push(List<ImageLayout> images, Registry registry, ImageName as) throws IOException {
    boolean dry = context.dryRun().getAsBoolean();
    String digest = ImagePusher.digest(images);
    int uploads = 0;
    if (!dry) {
      ImagePusher push =
          new ImagePusher(
              registry,
              as.name(),
              DockerConfig.of(context.environment()).credentials(registry.host()));
      digest = push.images(images, as.tag());
      uploads = push.uploads();
    }
    if (context.format().get().machineReadable()) {
      ObjectNode json = JsonYamlPrinter.object();
      json.put("image", as.text());
      json.put("digest", digest);
      json.put("uploads", uploads);
      json.put("dryRun", dry);
      context.printDocument(json);
    } else {
      context
          .console()
          .result(
              "%s@%s (%s)"
                  .formatted(
                      as.text(),
                      digest,
                      dry ? "not pushed: dry run" : uploads + " blobs uploaded"));
    }
  }
}
