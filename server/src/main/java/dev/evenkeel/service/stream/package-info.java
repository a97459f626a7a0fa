/// DynamoDB Streams: exposes a table's changes to stream readers.
///
/// Each partition keeps a record of every change, in log order. A stream is the span of that log
/// from the entry that enabled it to the entry that disabled it. Further entries divide that span
/// into shards ([ShardSpan], [ShardRollover]). A deleted table's streams end with the table and are
/// read like any other ended stream (`DeletedTables`).
///
/// ```
/// stream ARN      = table ARN ‖ "/stream/" ‖ label
/// shard id        = "shardId-" ‖ creation time (20 digits: ms since the epoch) ‖ "-"
///                   ‖ CRC-32 of partition ‖ "/" ‖ label (8 hex digits)
/// sequence number = "2" ‖ slot (19 digits) ‖ number within the entry (7) ‖ "1", or "0" for the
///                   place before that record ‖ partition (10). Shards from before
///                   cluster version 6 keep "1" ‖ slot (19) ‖ number within the entry (10).
/// local event ID  = hex(group (8) ‖ slot (8) ‖ number (4))
/// event ID        = hex(version 3 UUID of TableId ‖ label ‖ local event ID ‖ "/" ‖
///                   commit time (decimal µs) ‖ "/" ‖ decimal CRC-32C of the new item ‖ "/" ‖
///                   that of the old item ‖ "/" ‖ "true" for an expiry, or "false")
/// iterator        = stream ARN ‖ "|" ‖ shard id ‖ "|" ‖
///                   base64url(version (1: 0x01) ‖ slot (8) ‖ number (4) ‖ issued (8: epoch ms)
///                             ‖ CRC-32 of everything before, including the strings (4))
/// ```
///
/// An iterator contains the position after which reading resumes, so no state is kept between calls
/// and any node can serve any call. Records are read from the leader under its lease, so a reader
/// never waits on a lagging replica.
///
/// Invariants:
///
/// - For each key, a stream contains exactly the chosen changes, once each and in order.
/// - A closed shard never gains a record, and sequence numbers rise from parent to child.
/// - LATEST starts after every change acknowledged before the call. The leader determines that
///   position.
/// - If records were trimmed before a reader got to them, the reader gets an error. It never
///   silently skips the gap.
/// - Records are deleted only when no stream exposes them and no index needs them
///   (`ChangeRetention`).
///
/// Threading: reads block on the caller's virtual thread. The wire format and the storage of change
/// records are implemented in other packages.
@NullMarked
package dev.evenkeel.service.stream;

import org.jspecify.annotations.NullMarked;
