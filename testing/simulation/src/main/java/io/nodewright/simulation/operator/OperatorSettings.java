package io.nodewright.simulation.operator;

import io.nodewright.api.job.JobSettings;
import io.nodewright.engine.snapshot.EngineSettings;
import io.nodewright.simulation.mutant.Safeguards;

public record OperatorSettings(EngineSettings engine, JobSettings jobs, Safeguards safeguards) {}
