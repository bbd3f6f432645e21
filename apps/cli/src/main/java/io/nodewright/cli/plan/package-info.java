/// Previews a change by running the engine forward on a copy of the cluster in memory. Start at
/// `Planner`. This package models Kubernetes' responses; every rollout decision is the engine's.
@NullMarked
package io.nodewright.cli.plan;

import org.jspecify.annotations.NullMarked;
