/// Accounts for the heap that large work takes, so that it waits or fails before the process does.
///
/// [Memory] has a [MemoryPool] for each stage of a request. The pools only count bytes: they
/// allocate nothing, never block, and have no clock or thread.
@NullMarked
package dev.evenkeel.platform.memory;

import org.jspecify.annotations.NullMarked;
