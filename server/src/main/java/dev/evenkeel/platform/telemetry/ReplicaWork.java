package dev.evenkeel.platform.telemetry;

/// What a replica reports about a request from another process. Times are in µs; see [Stage].
///
/// @param acceptor the number of the node whose acknowledgment completed the quorum, or 0
/// @param skipped the deleted entries that a scan stepped over
/// @param hasHotKey whether one partition key receives most of the partition's requests
public record ReplicaWork(
    long queue,
    long storage,
    long sync,
    long quorum,
    int acceptor,
    long skipped,
    boolean hasHotKey) {}
