package dev.evenkeel.cluster.admission;

import dev.evenkeel.cluster.message.Usage;
import java.util.function.IntSupplier;

/// Generates evenly spaced requests for one table and sends each to a router that the caller
/// selects.
final class Traffic {
  private final RouterFleet fleet;
  private final long meter;
  private final long rate;
  private final long ceiling;
  private final int halves;
  private double due;

  long requested;
  long admitted;

  /// @param rate the table's rate in half units per second
  /// @param halves the cost of each request
  Traffic(RouterFleet fleet, long table, long rate, long ceiling, int halves) {
    this.fleet = fleet;
    this.meter = Usage.meter(table, true);
    this.rate = rate;
    this.ceiling = ceiling;
    this.halves = halves;
  }

  /// Sends the requests of one simulation step.
  ///
  /// @param perSecond the offered load in half units per second
  void send(double perSecond, IntSupplier selectRouter) {
    due += perSecond * RouterFleet.STEP / RouterFleet.SECOND;
    while (due >= halves) {
      due -= halves;
      requested += halves;
      RouterBuckets router = fleet.router(selectRouter.getAsInt());
      if (router.take(meter, rate, ceiling, halves, fleet.now())) {
        admitted += halves;
      }
    }
  }

  long rejected() {
    return requested - admitted;
  }

  void reset() {
    requested = 0;
    admitted = 0;
  }
}
