/// A disk that loses unsynced data when its power is cut, and that can be full.
///
/// Killing a process leaves its unsynced writes in the page cache. A [VolatileDisk] discards them,
/// using the logs that a preloaded C library writes while the process runs: [UndoLog] for file
/// contents and [NameLog] for directory entries. The library intercepts system calls, so it also
/// covers RocksDB, and a build cannot pass by only pretending to sync. [PreloadLibrary] compiles it
/// on demand.
@NullMarked
package dev.evenkeel.tools.gameday.disk;

import org.jspecify.annotations.NullMarked;
