package io.nodewright.engine.drain;

import static io.nodewright.engine.drain.PodBuilder.aPod;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.params.provider.Arguments.arguments;

import java.time.Duration;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;

/// Whether a drain ignores, waits for, evicts, deletes or is blocked by a pod. Earlier rules take
/// precedence.
class PodClassTest {

  private static final DrainSettings NORMAL = DrainSettings.DEFAULTS;
  private static final DrainSettings NOT_FORCED = settings(false, true, false, true);
  private static final DrainSettings KEEPS_DATA = settings(false, false, true, true);
  private static final DrainSettings DELETES = settings(true, true, true, true);
  private static final DrainSettings STRICT = settings(true, false, false, false);

  private static final PodClass IGNORED = new PodClass.Ignored();
  private static final PodClass AWAITED = new PodClass.Awaited();
  private static final PodClass EVICTED = new PodClass.Evicted();
  private static final PodClass DELETED = new PodClass.Deleted();

  @ParameterizedTest(name = "{0}")
  @MethodSource("rows")
  void classOfPod(String title, PodBuilder pod, DrainSettings settings, PodClass expected) {
    assertEquals(expected, PodClass.of(pod.build(), settings));
  }

  static Stream<Arguments> rows() {
    return Stream.of(
        arguments(
            "a finished pod does not count", aPod("a").finished().bare(), NOT_FORCED, IGNORED),
        arguments("a mirror pod stays", aPod("a").mirror().bare(), NOT_FORCED, IGNORED),
        arguments(
            "a pod that tolerates everything is neither evicted nor waited for",
            aPod("a").tolerating("", "Exists", "").bare(),
            NOT_FORCED,
            IGNORED),
        arguments(
            "a pod that tolerates the taint of the cordon stays",
            aPod("a").tolerating("node.kubernetes.io/unschedulable", "Exists", "NoSchedule"),
            NORMAL,
            IGNORED),
        arguments(
            "a toleration of another effect does not match",
            aPod("a").tolerating("node.kubernetes.io/unschedulable", "Exists", "NoExecute"),
            NORMAL,
            EVICTED),
        arguments(
            "a package pod is left alone without any toleration",
            aPod("a").ofPackage().bare(),
            NOT_FORCED,
            IGNORED),
        arguments(
            "package labels do not exempt a pod in another namespace",
            aPod("a")
                .in("x")
                .label("nodewright.nvidia.com/name", "nw")
                .label("nodewright.nvidia.com/package", "p-1.0.0"),
            NORMAL,
            EVICTED),
        arguments("a DaemonSet pod stays", aPod("a").daemonSet(), NORMAL, IGNORED),
        arguments(
            "a terminating DaemonSet pod is not waited for",
            aPod("a").daemonSet().terminating(),
            NORMAL,
            IGNORED),
        arguments(
            "without ignoreDaemonSets a DaemonSet pod is evicted",
            aPod("a").daemonSet(),
            settings(false, true, false, false),
            EVICTED),
        arguments(
            "a terminating pod is waited for even if it would otherwise block",
            aPod("a").terminating().bare().emptyDir(),
            STRICT,
            AWAITED),
        arguments(
            "a pod with no controller blocks the drain unless force is set",
            aPod("a").bare(),
            NOT_FORCED,
            blocks("UnmanagedPod", "pod has no managing controller")),
        arguments(
            "a pod with no controller is evicted if force is set",
            aPod("a").bare(),
            NORMAL,
            EVICTED),
        arguments(
            "a pod with an emptyDir blocks the drain unless deleteEmptyDirData is set",
            aPod("a").emptyDir(),
            KEEPS_DATA,
            blocks("EmptyDirData", "pod has an emptyDir volume")),
        arguments(
            "a pod with an emptyDir is evicted by default", aPod("a").emptyDir(), NORMAL, EVICTED),
        arguments(
            "with disableEviction a pod is deleted instead of evicted",
            aPod("a"),
            DELETES,
            DELETED),
        arguments("any other pod is evicted", aPod("a"), NORMAL, EVICTED),
        arguments(
            "a pod in kube-system is evicted like any other",
            aPod("coredns").in("kube-system"),
            NORMAL,
            EVICTED),
        arguments(
            "a pod may block for two reasons",
            aPod("a").bare().emptyDir(),
            STRICT,
            new PodClass.Blocks(
                List.of(
                    new DrainBlocker(
                        "default",
                        "a",
                        BlockReason.UNMANAGED_POD,
                        "pod has no managing controller"),
                    new DrainBlocker(
                        "default",
                        "a",
                        BlockReason.EMPTY_DIR_DATA,
                        "pod has an emptyDir volume")))));
  }

  private static PodClass blocks(String reason, String detail) {
    return new PodClass.Blocks(
        List.of(new DrainBlocker("default", "a", BlockReason.of(reason).orElseThrow(), detail)));
  }

  private static DrainSettings settings(
      boolean disableEviction, boolean deleteEmptyDir, boolean force, boolean ignoreDaemonSets) {
    return new DrainSettings(
        disableEviction,
        deleteEmptyDir,
        force,
        ignoreDaemonSets,
        Duration.ZERO,
        Duration.ofSeconds(-1));
  }
}
