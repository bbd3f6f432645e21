package io.nodewright.engine.drain;

import io.nodewright.engine.drain.PodView.Controller;
import io.nodewright.engine.rollout.LabelSelector;
import io.nodewright.engine.rollout.Toleration;
import java.time.Instant;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;

/// Builds a pod. The default is a running pod of a Deployment on node `n1`, which a drain evicts.
public final class PodBuilder {

  private final String name;
  private String namespace = "default";
  private String node = "n1";
  private final SortedMap<String, String> labels = new TreeMap<>();
  private boolean finished;
  private boolean mirror;
  private boolean staysOnCordoned;
  private boolean ofPackage;
  private Controller controller = Controller.OTHER;
  private boolean terminating;
  private boolean emptyDir;
  private OperatorPodPlacement placement = OperatorPodPlacement.NONE;
  private List<String> claims = List.of();
  private PodView.Termination termination = PodView.Termination.NONE;

  private PodBuilder(String name) {
    this.name = name;
  }

  public static PodBuilder aPod(String name) {
    return new PodBuilder(name);
  }

  public PodBuilder in(String wanted) {
    namespace = wanted;
    return this;
  }

  public PodBuilder on(String wanted) {
    node = wanted;
    return this;
  }

  public PodBuilder label(String key, String value) {
    labels.put(key, value);
    return this;
  }

  public PodBuilder finished() {
    finished = true;
    return this;
  }

  public PodBuilder mirror() {
    mirror = true;
    return this;
  }

  public PodBuilder tolerating(String key, String operator, String effect) {
    staysOnCordoned =
        PodView.tolerateCordon(
            List.of(new Toleration(key, operator, "", effect, Toleration.FOR_EVER)));
    return this;
  }

  public PodBuilder ofPackage() {
    ofPackage = true;
    return this;
  }

  public PodBuilder ofOperator(LabelSelector nodes) {
    placement = new OperatorPodPlacement(List.of(nodes), List.of());
    return this;
  }

  public PodBuilder daemonSet() {
    controller = Controller.DAEMON_SET;
    return this;
  }

  public PodBuilder bare() {
    controller = Controller.NONE;
    return this;
  }

  public PodBuilder terminating() {
    terminating = true;
    return this;
  }

  public PodBuilder critical() {
    termination = new PodView.Termination(termination.due(), termination.finalizers(), true);
    return this;
  }

  public PodBuilder unreadyMirror() {
    termination = new PodView.Termination(Instant.MAX, List.of(), true, true);
    return mirror();
  }

  public PodBuilder deletedAt(Instant due, String... finalizers) {
    termination = new PodView.Termination(due, List.of(finalizers));
    return terminating();
  }

  public PodBuilder claiming(String claim) {
    claims = List.of(claim);
    return this;
  }

  public PodBuilder emptyDir() {
    emptyDir = true;
    return this;
  }

  public PodView build() {
    return new PodView(
        new PodRef(namespace, name, "uid-" + name),
        node,
        labels,
        finished,
        mirror,
        staysOnCordoned,
        ofPackage,
        controller,
        terminating,
        emptyDir,
        "",
        false,
        termination,
        claims,
        placement);
  }
}
