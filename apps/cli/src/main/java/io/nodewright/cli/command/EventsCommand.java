package io.nodewright.cli.command;

import io.nodewright.cli.console.Table;
import io.nodewright.cli.explain.OperatorEvents;
import io.nodewright.cli.nodes.ResourceKind;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Parameters;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.JsonNodeFactory;

@Command(
    name = "events",
    aliases = "history",
    description = {
      "List the operator's events, optionally for one node or NodeWright.",
      "Events are listed oldest first. Clusters usually keep them for one hour."
    },
    customSynopsis = "${ROOT-COMMAND-NAME} events [node|nodewright] [flags]",
    footer = {
      "",
      "Examples:",
      "  kubectl nodewright events gpu2",
      "  kubectl nodewright history kernel-tune -o json"
    })
final class EventsCommand implements Callable<Integer> {

  private final Session session;

  @Parameters(arity = "0..*", hidden = true)
  private List<String> arguments = new ArrayList<>();

  EventsCommand(Session session) {
    this.session = session;
  }

  @Override
  public Integer call() {
    String name = arguments.isEmpty() ? "" : Session.requireArguments(arguments, 1).getFirst();
    List<OperatorEvents.RecordedEvent> events = read(name);
    if (session.format().machineReadable()) {
      ArrayNode document = JsonNodeFactory.instance.arrayNode();
      events.forEach(
          each ->
              document
                  .addObject()
                  .put("time", each.time())
                  .put("type", each.type())
                  .put("reason", each.reason())
                  .put("object", each.object())
                  .put("count", each.count())
                  .put("message", each.message()));
      session.printDocument(document);
      return 0;
    }
    Table table = new Table(List.of("TIME", "TYPE", "REASON", "OBJECT", "COUNT", "MESSAGE"));
    events.forEach(
        each ->
            table.add(
                List.of(
                    each.time(),
                    each.type(),
                    each.reason(),
                    each.object(),
                    Integer.toString(each.count()),
                    each.message())));
    table.print(session.console());
    return 0;
  }

  private List<OperatorEvents.RecordedEvent> read(String argument) {
    String name = ResourceKind.stripAny(argument);
    boolean node = !ResourceKind.NODEWRIGHT.prefixes(argument);
    boolean nodeWright = !ResourceKind.NODE.prefixes(argument);
    List<OperatorEvents.RecordedEvent> events =
        OperatorEvents.read(session.api(), name).stream()
            .filter(event -> ResourceKind.NODE.prefixes(event.object()) ? node : nodeWright)
            .toList();
    // Events outlive their object, so report "not found" only if there are no events either.
    if (name.isEmpty()
        || !events.isEmpty()
        || (nodeWright && session.nodeWrights().find(name).isPresent())
        || (node && session.nodes().find(name).isPresent())) {
      return events;
    }
    throw ResourceKind.notFound(argument);
  }
}
