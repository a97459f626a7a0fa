package dev.evenkeel.cluster.message;

/// A router's lookup of the route for a key, issued for every request.
///
/// @param group the group that the router currently maps the key to
/// @param key the stored key or a prefix of it; empty to look up the group itself
/// @param stamp the stamp of the router's cached route (see [Route#stamp]), or 0 if it has none
@SuppressWarnings("ArrayRecordComponent")
public record RouteQuery(long group, byte[] key, long stamp) {}
