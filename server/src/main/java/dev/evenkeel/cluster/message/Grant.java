package dev.evenkeel.cluster.message;

/// The throughput that global admission control allows one router for a table or index, valid until
/// the next grant. All amounts are in half units.
///
/// @param meter see [Usage#meter]
/// @param perSecond the router's share of the rate; below 1 for many small tables
/// @param fallbackRate the share without short-term burst and debt adjustments, used if no further
///   grants arrive
/// @param upfrontTokens the level to which the router tops up its bucket, regardless of its usage;
///   nonzero while the table as a whole is within its rate
public record Grant(long meter, double perSecond, double fallbackRate, long upfrontTokens) {}
