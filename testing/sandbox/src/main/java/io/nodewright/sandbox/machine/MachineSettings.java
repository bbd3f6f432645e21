package io.nodewright.sandbox.machine;

import java.nio.file.Path;

/// Settings for one boot of a node.
record MachineSettings(
    UserNamespace users, NodeFolder folder, String name, String bootId, Path images) {}
