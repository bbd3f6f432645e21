package io.nodewright.cli.rollout;
import io.nodewright.cli.console.JsonYamlPrinter;
import java.util.Optional;
import io.nodewright.cli.cluster.RevisionClient;
import io.nodewright.engine.revision.RevisionView;
import java.util.Comparator;
import tools.jackson.databind.JsonNode;
import java.util.List;
import com.github.difflib.UnifiedDiffUtils;
import com.github.difflib.DiffUtils;

/// A unified diff between the `spec.packages` of two revisions.
public final class RevisionDiff {
  private static final int CONTEXT_LINES = 3;

  private RevisionDiff() {}

  /// Compares a revision with the stored one that has the next lower number, or with nothing.
  public static List<String> fromPrevious(RevisionView revision, RevisionClient.Stored stored) {
    Optional<RevisionView> previous = stored.revisions().all().stream().filter(each -> each.number() < revision.number()).max(Comparator.comparing(RevisionView::number));
    List<String> before = previous.map(each -> lines(stored.packagesOf(each))).orElse(List.of());
    return UnifiedDiffUtils.generateUnifiedDiff(previous.map(each -> "revision " + each.number()).orElse("/dev/null"), "revision " + revision.number(), before, DiffUtils.diff(before, lines(stored.packagesOf(revision))), CONTEXT_LINES);
  }

  private static List<String> lines(JsonNode packages) {
    return JsonYamlPrinter.manifest(packages).lines().toList();
  }
}
