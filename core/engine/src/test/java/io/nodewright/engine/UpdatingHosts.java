package io.nodewright.engine;

import io.nodewright.engine.action.Action;
import io.nodewright.engine.inspection.UpdateReport;
import io.nodewright.engine.lifecycle.JobKey;
import io.nodewright.engine.lifecycle.Stage;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

/// Hosts whose package `os` installs updates, as `os-updates` does. There is one thing to update,
/// and its pin is its version.
final class UpdatingHosts {
  static final String PACKAGE = "os";

  private final Map<String, Integer> versions = new HashMap<>();
  private final Map<String, String> installed = new HashMap<>();
  private final Map<JobKey, String> pins = new HashMap<>();
  private final Set<String> needReboot = new HashSet<>();
  private final List<String> reboots = new ArrayList<>();
  private int published = 1;
  private int kernel;
  private boolean drainAlways;

  void drainAlways() {
    drainAlways = true;
  }

  void publish() {
    published++;
  }

  void publishKernel() {
    kernel = ++published;
  }

  void flag(String node) {
    needReboot.add(node);
  }

  int version(String node) {
    return versions.getOrDefault(node, 1);
  }

  boolean patched(String node) {
    return version(node) == published && !needReboot.contains(node);
  }

  /// The node of each reboot so far.
  List<String> reboots() {
    return reboots;
  }

  /// A Job has its effect when it is created.
  void observe(Action action) {
    if (action instanceof Action.CreateInspectionJob(var job)) {
      pins.put(job.key(), job.pod().pin());
    } else if (action instanceof Action.CreateInterruptJob(var job)) {
      reboots.add(job.key().node());
      needReboot.remove(job.key().node());
    } else if (action instanceof Action.CreateStageJob(var job)
        && job.spec().name().equals(PACKAGE)
        && job.key().stage() == Stage.CONFIG) {
      String node = job.key().node();
      int target = allowed(job.pin());
      installed.put(node, target > version(node) ? Integer.toString(target) : UpdateReport.NOTHING);
      if (version(node) < kernel && target >= kernel) {
        flag(node);
      }
      versions.put(node, Math.max(target, version(node)));
    }
  }

  private int allowed(String pin) {
    return pin.isEmpty() ? published : pin.equals(UpdateReport.NOTHING) ? 0 : Integer.parseInt(pin);
  }

  /// The agent's termination message.
  String report(JobKey key) {
    String node = key.node();
    boolean reboot = needReboot.contains(node);
    boolean pending = allowed(pins.getOrDefault(key, "")) > version(node);
    String pin = "\n  nodewright.pin=" + installed.getOrDefault(node, UpdateReport.NOTHING);
    String install = drainAlways && pending ? "drain" : "live";
    String result =
        switch (key.inspection()) {
          case PREFLIGHT, NONE -> "valid";
          case NEEDS_INTERRUPT ->
              (reboot && !pending && installed.containsKey(node) ? "interrupt" : install) + pin;
          case STILL_NEEDS_INTERRUPT -> (reboot ? "interrupt" : "live") + pin;
          case RECHECK ->
              (reboot || pending ? "outdated" : "clean")
                  + "\n  nodewright.pending="
                  + (pending ? "1 app" : "0");
        };
    return "result=" + result + (reboot ? "\n  nodewright.reboot=1" : "");
  }
}
