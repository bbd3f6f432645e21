package io.nodewright.engine;

/// @deprecated use [DecisionCache]
@Deprecated
public final class PlanMemory extends DecisionCache {}
