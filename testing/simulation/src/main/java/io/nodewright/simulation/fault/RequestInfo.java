package io.nodewright.simulation.fault;

import java.time.Instant;

/// Describes an API request to a [FaultPlan].
///
/// @param who the client's name
/// @param verb such as `create`, `patch`, `delete`, `get` or `list`
/// @param kind such as `Job`
/// @param name the object's name; empty for a list
/// @param number how many requests this client has sent before
/// @param at when the request was sent
public record RequestInfo(
    String who, String verb, String kind, String name, long number, Instant at) {

  public boolean writes() {
    return !verb.equals("get") && !verb.equals("list");
  }
}
