package io.nodewright.api.job;

import io.fabric8.kubernetes.api.model.EnvVar;
import io.nodewright.api.Names;
import io.nodewright.engine.action.InterruptJob;
import io.nodewright.engine.action.StageJob;
import io.nodewright.engine.lifecycle.JobKey;
import io.nodewright.engine.lifecycle.PackageRef;
import java.util.List;

/// The environment variables and host directory that the operator passes to the agent.
///
/// @param resourceId the value of `SKYHOOK_RESOURCE_ID`
/// @param copy the suffix that makes the package's host directory unique to this generation
record AgentVariables(
    JobSettings settings, JobKey key, String resourceId, String copy, int nodeOrder) {

  static AgentVariables of(JobSettings settings, StageJob stage) {
    JobKey key = stage.key();
    // A stage that still runs the config from before a `configMap` edit gets its own directory.
    // Copying never deletes, so sharing one with the new config would keep the removed files.
    String config = stage.heldConfig() ? "-" + stage.spec().checksum().hash() : "";
    return new AgentVariables(
        settings,
        key,
        Names.packageResourceId(
            key.nodeWright(), stage.nodeWrightUid(), stage.generation(), key.ref()),
        stage.nodeWrightUid() + "-" + stage.generation() + config,
        stage.nodeOrder());
  }

  static AgentVariables of(JobSettings settings, InterruptJob job) {
    return new AgentVariables(
        settings,
        job.key(),
        job.resourceId(),
        job.nodeWrightUid() + "-" + job.generation(),
        job.nodeOrder());
  }

  /// The variables, in the order of [JobLayout#OPERATOR_VARIABLES].
  List<EnvVar> all() {
    return List.of(
        variable(JobLayout.LOG_DIR, settings.agentLogRoot() + "/" + key.nodeWright()),
        variable(JobLayout.ROOT_DIR, settings.copyDirRoot() + "/" + key.nodeWright()),
        variable(JobLayout.COPY_RESOLV, "false"),
        variable(JobLayout.RESOURCE_ID, resourceId),
        variable(JobLayout.NODE_ORDER, Integer.toString(nodeOrder)));
  }

  /// The host directory that this generation of the package is copied to.
  String copyDir() {
    PackageRef ref = key.ref();
    return "%s/%s/%s-%s-%s"
        .formatted(settings.copyDirRoot(), key.nodeWright(), ref.name(), ref.version(), copy);
  }

  static EnvVar variable(String name, String value) {
    return new EnvVar(name, value, null);
  }
}
