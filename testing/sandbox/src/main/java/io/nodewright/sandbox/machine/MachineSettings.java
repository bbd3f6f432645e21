package io.nodewright.sandbox.machine;

import java.nio.file.Path;

record MachineSettings(
    UserNamespace users, NodeFolder folder, String name, String bootId, Path images) {}
