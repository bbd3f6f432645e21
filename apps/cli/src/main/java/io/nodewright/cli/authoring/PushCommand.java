package io.nodewright.cli.authoring;

import io.nodewright.cli.console.Failure;
import io.nodewright.cli.console.JsonYamlPrinter;
import io.nodewright.cli.console.UsageFailure;
import io.nodewright.oci.image.ImageSet;
import io.nodewright.oci.registry.ImagePusher;
import io.nodewright.oci.registry.Registry;
import io.nodewright.oci.registry.RegistryLogins;
import io.nodewright.packages.trial.WorkFolder;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import tools.jackson.databind.node.ObjectNode;

@Command(
    name = "push",
    description = {
      "Push a package image to a registry.",
      "Uses the credentials of docker login or podman login."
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
      List<Path> sources =
          arguments.subList(0, arguments.size() - 1).stream().map(Path::of).toList();
      push(ImageSet.read(sources, work.path()), registry, as);
    } catch (IOException e) {
      throw AuthoringContext.failure(e);
    } catch (IllegalArgumentException e) {
      throw new Failure(String.valueOf(e.getMessage()));
    }
    return 0;
  }

  private void push(ImageSet images, Registry registry, ImageName as) throws IOException {
    boolean dry = context.dryRun().getAsBoolean();
    String digest = images.digest();
    int uploads = 0;
    if (!dry) {
      ImagePusher push =
          new ImagePusher(
              registry,
              as.name(),
              new RegistryLogins(context.environment(), context.console()::warning)
                  .find(registry, as.name()));
      push.push(images, as.tag());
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
