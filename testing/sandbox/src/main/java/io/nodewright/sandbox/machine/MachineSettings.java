package io.nodewright.sandbox.machine;

import java.nio.file.Path;

/// Settings for one boot of a node.
///
/// @param images the directory of the image store
record MachineSettings(
    UserNamespace users, NodeFolder folder, String name, String bootId, Path images) {}
