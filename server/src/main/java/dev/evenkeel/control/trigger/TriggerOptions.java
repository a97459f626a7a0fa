package dev.evenkeel.control.trigger;

import dev.evenkeel.platform.environment.FunctionTransport;
import dev.evenkeel.platform.environment.ServiceTransport;
import java.time.Duration;

/// The settings of triggers.
///
/// @param timeout how long the transport lets a call take
/// @param concurrency the maximum number of calls that this process makes to one function at once
/// @param kinesis has the data streams of Kinesis destinations
/// @param queues has the queues for reports of discarded batches
public record TriggerOptions(
    FunctionTransport functions,
    Duration timeout,
    int concurrency,
    ServiceTransport kinesis,
    ServiceTransport queues) {
  public static final TriggerOptions NONE =
      new TriggerOptions(
          FunctionTransport.NONE,
          Duration.ofMinutes(1),
          1,
          ServiceTransport.NONE,
          ServiceTransport.NONE);

  public TriggerOptions with(FunctionTransport other) {
    return new TriggerOptions(other, timeout, concurrency, kinesis, queues);
  }
}
