package io.nodewright.controller.cache;

/// A cached object for which a watch event is due: the watch has not delivered the cached version,
/// or the object should be gone in a moment.
///
/// @param watchedVersion the last resourceVersion that the watch delivered under this name
record UnconfirmedEntry(String name, String uid, long watchedVersion) {}
