package io.nodewright.simulation.operator;

import io.nodewright.api.job.JobSettings;
import io.nodewright.engine.snapshot.EngineSettings;
import io.nodewright.simulation.mutant.Safeguards;

/// The settings of a simulated operator process.
public record OperatorSettings(EngineSettings engine, JobSettings jobs, Safeguards safeguards) {}
