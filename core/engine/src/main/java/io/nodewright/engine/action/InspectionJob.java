package io.nodewright.engine.action;

import io.nodewright.engine.lifecycle.JobKey;
import io.nodewright.engine.lifecycle.Stage;
import java.util.List;

/// The inputs, besides the operator's settings, for a Job that inspects a package on a node.
///
/// @param pod the inputs that are the same as for a stage Job; its key names the inspection
/// @param id changes with the package and with each stored result, so that the result of an
///   outdated Job is ignored
/// @param stages the stages whose steps are validated or checked
public record InspectionJob(StageJob pod, String id, List<Stage> stages) {
  /// The init container that runs the agent. Its termination message is the result.
  public static final String CONTAINER = "inspect";

  /// The init container that runs the package's image.
  public static final String COPY_CONTAINER = "copy";

  public InspectionJob {
    stages = List.copyOf(stages);
  }

  public JobKey key() {
    return pod.key();
  }
}
