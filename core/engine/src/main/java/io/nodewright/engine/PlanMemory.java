package io.nodewright.engine;

/// A cache of plans and decisions. This is the former name of [DecisionCache].
///
/// @deprecated use [DecisionCache]
@Deprecated
public final class PlanMemory extends DecisionCache {}
