/// The package's manifest, `config.json`: its modes and steps as types, the schema of each version,
/// and the rules over the whole document. Decides whether a package may run at all, and says
/// everything that is wrong with it in one message.
@NullMarked
package io.nodewright.agent.config;

import org.jspecify.annotations.NullMarked;
