package io.nodewright.cli.rollout;

import com.github.difflib.DiffUtils;
import com.github.difflib.UnifiedDiffUtils;
import io.nodewright.cli.cluster.RevisionClient;
import io.nodewright.cli.console.JsonYamlPrinter;
import io.nodewright.engine.revision.RevisionView;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import tools.jackson.databind.JsonNode;

/// A unified diff between the `spec.packages` of two revisions.
public final class RevisionDiff {
  private static final int CONTEXT_LINES = 3;

  private RevisionDiff() {}

  /// Compares a revision with the stored one that has the next lower number. If there is none, all
  /// lines are shown as added.
  public static List<String> fromPrevious(
      RevisionView revision, RevisionClient.StoredRevisions stored) {
    Optional<RevisionView> previous =
        stored.revisions().all().stream()
            .filter(each -> each.number() < revision.number())
            .max(Comparator.comparingLong(RevisionView::number));
    List<String> before = previous.map(each -> lines(stored.packagesOf(each))).orElse(List.of());
    return UnifiedDiffUtils.generateUnifiedDiff(
        previous.map(each -> "revision " + each.number()).orElse("/dev/null"),
        "revision " + revision.number(),
        before,
        DiffUtils.diff(before, lines(stored.packagesOf(revision))),
        CONTEXT_LINES);
  }

  private static List<String> lines(JsonNode packages) {
    return JsonYamlPrinter.manifest(packages).lines().toList();
  }
}
