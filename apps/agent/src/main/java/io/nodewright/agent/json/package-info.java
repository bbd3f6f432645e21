/// A small JSON tree for config.json, the version history and interrupt payloads. Parsing is
/// strict: UTF-8 without a byte order mark, no comments, no trailing content, at most 1 MiB and 64
/// levels of nesting.
@NullMarked
package io.nodewright.agent.json;

import org.jspecify.annotations.NullMarked;
