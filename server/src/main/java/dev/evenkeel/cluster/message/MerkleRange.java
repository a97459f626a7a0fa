package dev.evenkeel.cluster.message;

/// A summary of the partition map entries whose keys share a prefix.
///
/// @param prefix the common key prefix
/// @param hash the sum of the entries' hashes
@SuppressWarnings("ArrayRecordComponent")
public record MerkleRange(byte[] prefix, int size, long hash) {}
