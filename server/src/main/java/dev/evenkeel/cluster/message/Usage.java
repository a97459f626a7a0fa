package dev.evenkeel.cluster.message;

/// One router's usage of a table or index since its previous report. All amounts are in half units.
///
/// @param meter see [#meter]
/// @param terms the throughput limits of the table or index
/// @param used the capacity admitted and consumed
/// @param demand `used` plus the rejected requests
/// @param debt the capacity admitted beyond the router's tokens and not yet repaid
/// @param ageSeconds how many seconds of throughput the table has saved, unless another router has
///   used it; 0 if this router has used it recently
public record Usage(long meter, Terms terms, long used, long demand, long debt, long ageSeconds) {
  /// The per-second throughput limits of a table or index.
  ///
  /// @param rate the initial rate
  /// @param ceiling the rate to which an on-demand table may grow automatically; 0 for a
  ///   provisioned table, whose rate is fixed and whose unused capacity is saved for bursts
  public record Terms(long rate, long ceiling) {
    public boolean isProvisioned() {
      return ceiling == 0;
    }
  }

  /// Returns the meter number. Each table and index has one meter for reads and one for writes.
  ///
  /// @param number the ID of the table or index
  public static long meter(long number, boolean writes) {
    return 2 * number + (writes ? 1 : 0);
  }

  /// Returns the ID of the table or index that a meter belongs to.
  public static long number(long meter) {
    return meter / 2;
  }
}
