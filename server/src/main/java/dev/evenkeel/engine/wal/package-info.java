/// The write-ahead log. Each node has one, shared by all its replication groups.
///
/// [Log#open] replays the existing records. [LogGroup#append] only enqueues a record. A single
/// writer collects the pending records of all groups into a batch, which takes one write and one
/// sync. It then notifies each group once of its durable position. The position is an append
/// number, not a slot, because slots may be written out of order or rewritten under a higher
/// ballot. A deferred record ([LogGroup#appendDeferred]) waits briefly for others to share its
/// sync.
///
/// ```
/// append (any thread) ─▶ AppendQueue ─▶ GroupCommit ──▶ write + sync ──▶ LogListener.durable
///                                         ▲   │ full           (see Acknowledgements)
///                        prepared segment │   ▼ released
///                                     SegmentAllocator         (thread "log-segments")
/// ```
///
/// ## Format, version 1
///
/// All numbers are big-endian. The log directory contains these files:
///
/// - `segment-<number>.log`: the segments, numbered consecutively with 16 hexadecimal digits.
/// - `range-<first>-<last>.log`: an empty file whose name lists the segments that must exist.
///   `last` is less than `first` if there are none.
/// - `spare-<n>.log`: old segments kept for reuse.
/// - `unfinished-<n>.log`: segments being prepared, deleted when the log is opened.
///
/// ```
/// segment   | header block | batch | batch | ...  zeros, or data from a previous use |
/// header    | magic 8 | version 4 | crc32c 4 | number 8 | salt 8 | segment bytes 8 | zeros to 4096 |
/// batch     | record | record | ... | zeros to a multiple of 4096 |
/// record    | length 4 | crc32c 4 | batch 8 | group 8 | ballot 8 | slot 8 |
///           | kind 1 | flags 1 | mark 2 | ordinal 4 | payload | zeros to a multiple of 8 |
/// ```
///
/// `length` is the payload length. In `flags`, 1 marks the last record of a batch and 2 marks a
/// seal, which has no payload. A `kind` with its highest bit set (128 and up) is a note. `mark`
/// holds the low bits of the salt, which makes searching for records cheap. `ordinal` is the
/// batch's zero-based index in the segment.
///
/// A record's checksum covers the segment's salt, the record's position, and all of the record
/// except the checksum. The salt is regenerated each time a file is reused. Data from a previous
/// use, another segment or another position therefore never passes verification.
///
/// ## Invariants
///
/// - Batch *k+1* is written only after the sync of batch *k* has returned, and only to blocks that
///   hold no acknowledged data. Batch numbers are consecutive, also across segments. A batch never
///   spans segments.
/// - The last batch may be torn in any of its blocks. It is then dropped entirely, and its remains
///   are overwritten before anything else is written. An invalid batch followed by a valid record
///   of a later batch is corruption: [CorruptLogException]. So is a file that is truncated where
///   records may have been.
/// - Writes bypass the page cache, so only a read from the device proves that a record is damaged
///   or missing. Recovery always reads the device; a live read does so after a cached read has
///   failed.
/// - The last recovered batch is made durable before anything is acknowledged. A crashed process
///   may have left it only in the page cache, where a failed sync would discard it.
/// - A seal is written after the last batch on open and on close, so that corruption in that batch
///   can also be distinguished from a torn tail.
/// - A file is renamed to `segment-` only after its header is durable. Old segments lose that name
///   one at a time, oldest first and each durably, so there is never a gap.
/// - A segment is freed only when all its records are released and it has no readers.
/// - The range file is durable by the time [Log#open] first returns. A segment is added to the
///   range before any record is written to it, and removed from the range before its file is.
///   Startup therefore detects any deleted segment, including the oldest and the newest. A log
///   without its range file counts as missing.
/// - The caller specifies whether the log must exist ([ExpectedContents]), because its creation can
///   only be recorded outside the log. A log written by a release without range files has a segment
///   and gets its range file when it is opened. A range file that such a release left behind is
///   ignored.
///
/// ## Reading
///
/// The log tracks the location of the latest durable record of each unreleased slot, including
/// after recovery ([SlotOffsets]: 16 to 24 bytes per record, and nothing for a group without
/// records). [LogGroup#read] uses its own file handles, verifies each record, and never waits for
/// the writer. A segment is on loan while it is being read and is not reused until it is returned.
///
/// Notes, such as a promise or the start of a group's log, are not indexed by slot. Like all
/// records, they are kept until their slot is released, but they are visible only during replay.
///
/// ## Carrying records forward
///
/// One old record pins its segment and all newer ones. [Log#pins] lists the groups that pin old
/// segments. Each of them re-appends the few records it still needs. Once those are durable, it
/// releases the old segments regardless of their slots ([LogGroup#releaseBefore]). The log cannot
/// do this automatically, because an old promise rewritten after a newer one would win during
/// replay.
///
/// ## Failures
///
/// A failed write or sync fails the log permanently ([LogListener#failed], [AppendOutcome#FAILED]).
/// When the disk is full, appends are rejected ([AppendOutcome#DISK_FULL]) while there is still
/// space for those already accepted. They resume automatically when space is freed.
///
/// The replica decides which records it needs, defines their meaning, and caches entries in memory.
@NullMarked
package dev.evenkeel.engine.wal;

import org.jspecify.annotations.NullMarked;
