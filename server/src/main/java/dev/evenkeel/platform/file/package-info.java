/// Changes to local files that survive a crash, for the server's edges and for the tools.
///
/// [DurableFiles] is the only place that replaces a file, and [LockFile] keeps processes apart.
/// Code that runs in the simulation uses `Disk` instead.
@NullMarked
package dev.evenkeel.platform.file;

import org.jspecify.annotations.NullMarked;
