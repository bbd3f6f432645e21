package io.nodewright.cli.command;

import io.nodewright.api.internal.edit.NodeSummary;
import io.nodewright.cli.cluster.RevisionClient;
import io.nodewright.cli.console.Failure;
import io.nodewright.cli.console.OutputFormat;
import io.nodewright.cli.console.Table;
import io.nodewright.cli.console.UsageFailure;
import io.nodewright.cli.nodes.ResourceKind;
import io.nodewright.cli.rollout.NodeRunRows;
import io.nodewright.cli.rollout.RevisionDiff;
import io.nodewright.cli.rollout.RevisionRows;
import io.nodewright.engine.revision.RevisionView;
import io.nodewright.engine.revision.Revisions;
import io.nodewright.engine.snapshot.NodeWrightView;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.node.ObjectNode;

@Command(
    name = "history",
    description = {
      "List the revisions of a NodeWright, and how each rollout ended.",
      "Each distinct spec.packages is a revision."
    },
    customSynopsis = "${ROOT-COMMAND-NAME} rollout history <nodewright> [flags]",
    footer = {
      "",
      "Examples:",
      "  kubectl nodewright rollout history kernel-tune",
      "  kubectl nodewright rollout history kernel-tune --revision 3",
      "  kubectl nodewright rollout history kernel-tune --node gpu2"
    })
final class RolloutHistoryCommand implements Callable<Integer> {
  private final Session session;

  @Option(
      names = "--revision",
      paramLabel = "<number>",
      description = "Show how this revision differs from the one before it.")
  private @Nullable Long revision;

  @Option(
      names = "--node",
      paramLabel = "<node>",
      description = "Show what ran on this node, and how long it took.")
  private @Nullable String node;

  @Parameters(arity = "0..*", hidden = true)
  private List<String> arguments = new ArrayList<>();

  RolloutHistoryCommand(Session session) {
    this.session = session;
  }

  @Override
  public Integer call() {
    String name = ResourceKind.NODEWRIGHT.strip(Session.requireArguments(arguments, 1).getFirst());
    if (node != null && node.isEmpty()) {
      throw new UsageFailure("the value of --node is empty");
    }
    NodeWrightView nodeWright = session.nodeWrights().manifest(name).view();
    RevisionClient.StoredRevisions stored = session.revisions().of(nodeWright);
    Optional<RevisionView> chosen =
        Optional.ofNullable(revision).map(number -> numbered(number, stored.revisions(), name));
    if (node != null) {
      showNode(ResourceKind.NODE.strip(node), name, stored.revisions(), chosen);
      return 0;
    }
    RevisionRows rows =
        new RevisionRows(
            nodeWright,
            stored.revisions(),
            stored.revisions().all().stream().anyMatch(RevisionRows::needsHistories)
                ? session.nodes().list().byName().values().stream()
                    .map(each -> each.rollout(name).history())
                    .toList()
                : List.of());
    if (chosen.isPresent()) {
      showRevision(rows.row(chosen.get()), chosen.get(), stored);
    } else {
      List<RevisionRows.Row> all = rows.rows();
      print(all, RevisionRows.table(all, session.format() == OutputFormat.WIDE));
    }
    return 0;
  }

  /// @throws Failure if no revision has the number
  static RevisionView numbered(long number, Revisions revisions, String nodeWright) {
    String stored =
        revisions.all().stream()
            .map(RevisionView::number)
            .sorted()
            .map(String::valueOf)
            .collect(Collectors.joining(", "));
    return revisions.all().stream()
        .filter(each -> each.number() == number)
        .findFirst()
        .orElseThrow(
            () ->
                new Failure(
                    "nodewright \"%s\" has no revision %d; %s"
                        .formatted(
                            nodeWright,
                            number,
                            stored.isEmpty() ? "none is stored yet" : "it has " + stored)));
  }

  private void showNode(
      String nodeName, String nodeWright, Revisions revisions, Optional<RevisionView> only) {
    NodeSummary found =
        session
            .nodes()
            .find(nodeName)
            .orElseThrow(() -> new Failure("node \"" + nodeName + "\" not found"));
    List<NodeRunRows.Row> rows =
        NodeRunRows.rows(found.rollout(nodeWright).history(), revisions).stream()
            .filter(row -> only.map(each -> each.id().equals(row.id())).orElse(true))
            .toList();
    print(rows, NodeRunRows.table(rows));
  }

  private void showRevision(
      RevisionRows.Row row, RevisionView view, RevisionClient.StoredRevisions stored) {
    List<String> diff = RevisionDiff.fromPrevious(view, stored);
    if (session.format().machineReadable()) {
      ObjectNode document = JsonMapper.shared().valueToTree(row);
      document.putObject("spec").set("packages", stored.packagesOf(view));
      session.printDocument(document.put("diff", String.join("\n", diff)));
      return;
    }
    RevisionRows.table(List.of(row), false).print(session.console());
    if (!row.cause().isEmpty()) {
      session.console().result("\nRolled back because " + row.cause());
    }
    session.console().result("");
    diff.forEach(session.console()::result);
  }

  private void print(List<?> rows, Table table) {
    if (session.format().machineReadable()) {
      session.printDocument(JsonMapper.shared().valueToTree(rows));
    } else {
      table.print(session.console());
    }
  }
}
