package io.nodewright.controller.action;

import io.nodewright.engine.action.Action;

/// Performs single actions.
interface ActionExecutor {

  /// Performs an action under its precondition. May throw `KubernetesClientException`.
  Outcome perform(Action action, SequenceContext context);

  /// Refreshes the cached copy of the action's object. Throws like [#perform].
  void reread(Action action);

  /// Whether the action sends a request immediately, and so needs a permit from the
  /// [RequestLimiter].
  boolean sendsAtOnce(Action action);
}
