package dev.evenkeel.frontend.api.stream;

import dev.evenkeel.frontend.api.Arns;
import dev.evenkeel.frontend.api.Operation;
import dev.evenkeel.platform.environment.Tasks;
import dev.evenkeel.service.stream.StreamReader;
import java.util.List;

/// Creates the stream operations, which run on virtual threads.
public final class StreamOperations {
  private StreamOperations() {}

  public static List<Operation> of(StreamReader streams, Arns arns, Tasks tasks) {
    List<Operation.Blocking> operations =
        List.of(
            new ListStreams(streams),
            new DescribeStream(streams),
            new GetShardIterator(streams),
            new GetRecords(streams, arns));
    return operations.stream()
        .map(operation -> Operation.onVirtualThread(operation, tasks))
        .toList();
  }
}
