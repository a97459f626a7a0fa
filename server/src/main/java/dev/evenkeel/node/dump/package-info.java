/// Reads the tables in the directories of stopped nodes, for `evenkeel dump`.
@NullMarked
package dev.evenkeel.node.dump;

import org.jspecify.annotations.NullMarked;
