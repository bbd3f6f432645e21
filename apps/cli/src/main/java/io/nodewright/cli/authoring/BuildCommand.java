package io.nodewright.cli.authoring;

import io.nodewright.cli.console.Documents;
import io.nodewright.cli.console.Failure;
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

/// The `package build` command.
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

  private final Desk desk;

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

  public BuildCommand(Desk desk) {
    this.desk = desk;
  }

  @Override
  public Integer call() {
    String folder = Desk.exactly(arguments, 1).getFirst();
    if (!image.given()) {
      throw new UsageFailure(
          "--base is required: pass an image that has a shell (registry reference, OCI"
              + " layout or archive), or this-computer");
    }
    if (layout.isEmpty() == archive.isEmpty()) {
      throw new UsageFailure("expected one of --layout and --archive");
    }
    try (WorkFolder work = WorkFolder.make("")) {
      BaseLayers base = image.fetch(desk, work.path());
      Path merged = base.merge(Path.of(folder), work.path());
      refuseBroken(folder, merged);
      PackageFolder source =
          PackageFolder.read(merged).withFolder(PackageFolder.directoryOf(Path.of(folder)));
      String name = imageName(source);
      source.contents().notes().forEach(desk.console()::note);
      tell(name, built(new PackageImage(source, base, name), work.path()));
    } catch (IOException e) {
      throw Desk.failure(e);
    }
    return 0;
  }

  private String imageName(PackageFolder source) {
    ImageName named = ImageName.parse(tag.isEmpty() ? PackageImage.nameOf(source) : tag);
    String expected = PackageImage.tagOf(source);
    if (!named.tag().equals(expected)) {
      desk.console()
          .warning(
              "the tag is %s, but the operator pulls tag %s for version %s"
                  .formatted(named.tag(), expected, source.version()));
    }
    return named.text();
  }

  /// Fails on validation errors, so that no image is built for a package that would fail on a node.
  private static void refuseBroken(String folder, Path merged) throws IOException {
    List<Issue> errors =
        Lint.of(merged).stream().filter(issue -> issue.level() == Issue.Level.ERROR).toList();
    if (!errors.isEmpty()) {
      throw new Failure(
          "%s: %s; for details, run: kubectl nodewright package validate %s"
              .formatted(folder, errors.getFirst().line(), folder));
    }
  }

  private ImageLayout built(PackageImage image, Path work) throws IOException {
    if (desk.dryRun().getAsBoolean()) {
      return image.layout(work.resolve("dry-run"), work);
    }
    return layout.isEmpty()
        ? image.archive(Path.of(archive), work)
        : image.layout(Path.of(layout), work);
  }

  private void tell(String name, ImageLayout built) throws IOException {
    String where = layout.isEmpty() ? archive : layout;
    String digest = built.manifest().digest();
    if (desk.format().get().document()) {
      ObjectNode json = Documents.object();
      json.put("image", name);
      json.put("digest", digest);
      json.put("written", where);
      json.put("architecture", built.architecture());
      json.put("dryRun", desk.dryRun().getAsBoolean());
      desk.document(json);
    } else {
      desk.console().result("%s %s".formatted(name, digest));
    }
  }
}
