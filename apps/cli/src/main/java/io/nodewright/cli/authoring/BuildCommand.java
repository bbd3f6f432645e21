package io.nodewright.cli.authoring;

import io.nodewright.cli.console.Failure;
import io.nodewright.cli.console.JsonYamlPrinter;
import io.nodewright.cli.console.UsageFailure;
import io.nodewright.oci.image.ImageLayout;
import io.nodewright.packages.PackageFolder;
import io.nodewright.packages.image.BaseLayers;
import io.nodewright.packages.image.PackageImage;
import io.nodewright.packages.lint.Issue;
import io.nodewright.packages.lint.Lint;
import io.nodewright.packages.trial.WorkFolder;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import tools.jackson.databind.node.ObjectNode;

@Command(
    name = "build",
    description = {
      "Build a package's image, without a container engine.",
      "The same files and base image always produce the same digest."
    },
    customSynopsis =
        "${ROOT-COMMAND-NAME} package build <folder> --base <image> --layout <folder> [flags]",
    footer = {
      "",
      "Examples:",
      "  kubectl nodewright package build kernel-tune --base this-computer --layout image",
      "  kubectl nodewright package build kernel-tune --base docker.io/busybox:stable \\",
      "    --layout image",
      "  kubectl nodewright package build kernel-tune --base busybox.tar --archive kernel-tune.tar \\",
      "    --tag registry.example/team/kernel-tune:1.0.0"
    })
public final class BuildCommand implements Callable<Integer> {

  private final AuthoringContext context;

  @Mixin private final ImageFlags image = new ImageFlags();

  @Option(names = "--layout", paramLabel = "<folder>", description = "Write an OCI image layout.")
  private String layout = "";

  @Option(
      names = "--archive",
      paramLabel = "<file>",
      description = "Write an archive for docker load, podman load or ctr images import.")
  private String archive = "";

  @Option(
      names = "--tag",
      paramLabel = "<name:tag>",
      description = "The image's name (default: name and version of the package).")
  private String tag = "";

  @Parameters(arity = "0..*", hidden = true)
  private List<String> arguments = new ArrayList<>();

  public BuildCommand(AuthoringContext context) {
    this.context = context;
  }

  @Override
  public Integer call() {
    String folder = AuthoringContext.requireArguments(arguments, 1).getFirst();
    if (!image.given()) {
      throw new UsageFailure(
          "--base is required: pass an image that has a shell (registry reference, OCI"
              + " layout or archive), or this-computer");
    }
    if (layout.isEmpty() == archive.isEmpty()) {
      throw new UsageFailure("expected one of --layout and --archive");
    }
    try (WorkFolder work = WorkFolder.make("")) {
      BaseLayers base = image.fetch(context, work.path());
      Path merged = base.merge(Path.of(folder), work.path());
      requireValid(folder, merged);
      PackageFolder source =
          PackageFolder.read(merged).withFolder(PackageFolder.directoryOf(Path.of(folder)));
      String name = imageName(source);
      source.contents().notes().forEach(context.console()::note);
      printResult(name, built(new PackageImage(source, base, name), work.path()));
    } catch (IOException e) {
      throw AuthoringContext.failure(e);
    }
    return 0;
  }

  private String imageName(PackageFolder source) {
    ImageName named = ImageName.parse(tag.isEmpty() ? PackageImage.nameOf(source) : tag);
    String expected = PackageImage.tagOf(source);
    if (!named.tag().equals(expected)) {
      context
          .console()
          .warning(
              "the tag is %s, but the operator pulls tag %s for version %s"
                  .formatted(named.tag(), expected, source.version()));
    }
    return named.text();
  }

  /// Fails on validation errors, so that no image is built for a package that would fail on a node.
  private static void requireValid(String folder, Path merged) throws IOException {
    List<Issue> errors =
        Lint.of(merged).stream().filter(issue -> issue.level() == Issue.Level.ERROR).toList();
    if (!errors.isEmpty()) {
      throw new Failure(
          "%s: %s; for details, run: kubectl nodewright package validate %s"
              .formatted(folder, errors.getFirst().line(), folder));
    }
  }

  private ImageLayout built(PackageImage image, Path work) throws IOException {
    if (context.dryRun().getAsBoolean()) {
      return image.layout(work.resolve("dry-run"), work);
    }
    return layout.isEmpty()
        ? image.archive(Path.of(archive), work)
        : image.layout(Path.of(layout), work);
  }

  private void printResult(String name, ImageLayout built) throws IOException {
    String where = layout.isEmpty() ? archive : layout;
    String digest = built.manifest().digest();
    if (context.format().get().machineReadable()) {
      ObjectNode json = JsonYamlPrinter.object();
      json.put("image", name);
      json.put("digest", digest);
      json.put("written", where);
      json.put("architecture", built.architecture());
      json.put("dryRun", context.dryRun().getAsBoolean());
      context.printDocument(json);
    } else {
      context.console().result("%s %s".formatted(name, digest));
    }
  }
}
