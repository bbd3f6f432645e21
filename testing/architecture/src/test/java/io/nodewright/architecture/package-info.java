/// ArchUnit rules for all modules.
@NullMarked
package io.nodewright.architecture;

import org.jspecify.annotations.NullMarked;
