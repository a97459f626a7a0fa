/// Tests of the write-ahead log. [LogWorld] runs a log on one thread, with a disk that loses
/// unsynced data. [LogModel] tracks which records must survive recovery.
@NullMarked
package dev.evenkeel.engine.wal;

import org.jspecify.annotations.NullMarked;
