package dev.evenkeel.node;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.evenkeel.data.model.AttributeValue;
import dev.evenkeel.platform.runtime.RealEnvironment;
import dev.evenkeel.tools.client.ClientException;
import dev.evenkeel.tools.client.HttpTransport;
import dev.evenkeel.tools.client.Target;
import dev.evenkeel.tools.client.Transport;
import dev.evenkeel.tools.cluster.ClusterClient;
import dev.evenkeel.tools.cluster.OwnTables;
import dev.evenkeel.tools.cluster.Timing;
import dev.evenkeel.tools.workload.BankWorkload;
import dev.evenkeel.tools.workload.RegisterWorkload;
import dev.evenkeel.tools.workload.StreamWorkload;
import dev.evenkeel.tools.workload.Traffic;
import dev.evenkeel.tools.workload.Violation;
import dev.evenkeel.tools.workload.Workload;
import java.net.URI;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.Callable;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// Tests that each workload accepts a correct server, and notices one acknowledged write that is
/// lost.
@Tag("slow")
@Tag("long")
class WorkloadsTest extends NodeCommands {
  private static final int WRITES = 300;
  private static final Set<String> WRITING =
      Set.of("PutItem", "UpdateItem", "DeleteItem", "TransactWriteItems");

  private final Transport server =
      HttpTransport.like(new Target(URI.create(endpoint()), "local", null));

  /// What happens to the n-th write.
  private interface Tampering {
    Map<String, AttributeValue> call(int write, Callable<Map<String, AttributeValue>> send)
        throws Exception;
  }

  @ParameterizedTest
  @ValueSource(strings = {"registers", "bank", "stream"})
  void acceptsWritesWithAnUnknownOutcome(String name) throws Exception {
    Tampering failures =
        (write, send) -> {
          Map<String, AttributeValue> response = write % 20 == 0 ? Map.of() : send.call();
          if (write % 10 == 0 && write < WRITES) {
            throw new ClientException("InternalServerError", "", 500, false);
          }
          return write % 20 == 0 ? send.call() : response;
        };
    assertThat(run(name, failures)).isNotEmpty();
  }

  @ParameterizedTest
  @ValueSource(strings = {"registers", "bank", "stream"})
  void noticesLostWrites(String name) {
    // A register's lost write goes unnoticed if it is overwritten before anyone reads it.
    int lost = name.equals("registers") ? 30 : 1;
    assertThatThrownBy(() ->
            run(name, (write, send) -> write > 100 && write <= 100 + lost ? Map.of() : send.call()))
        .isInstanceOf(Violation.class);
  }

  /// A request can wait in a frozen node, and commit after its retry was canceled.
  @Test
  void acceptsATransactionThatCommitsAfterItsRetryWasCanceled() throws Exception {
    Map<Long, Integer> attempts = new ConcurrentHashMap<>();
    Tampering delays =
        (write, send) ->
            switch (write >= WRITES
                ? 0
                : attempts.merge(Thread.currentThread().threadId(), 1, Integer::sum)) {
              case 1 -> throw new ClientException("", "timed out", 0, true);
              case 2 -> {
                send.call();
                throw new ClientException("TransactionCanceledException", "", 400, false);
              }
              default -> send.call();
            };
    assertThat(run("bank", delays)).isNotEmpty();
  }

  private String run(String name, Tampering tampering) throws Exception {
    AtomicInteger writes = new AtomicInteger();
    CountDownLatch enough = new CountDownLatch(1);
    Transport transport =
        (endpoint, operation, request) -> {
          if (!WRITING.contains(operation)) {
            return server.call(endpoint, operation, request);
          }
          int write = writes.incrementAndGet();
          if (write == WRITES) {
            enough.countDown();
          }
          try {
            return tampering.call(write, () -> server.call(endpoint, operation, request));
          } catch (ClientException | InterruptedException e) {
            throw e;
          } catch (Exception e) {
            throw new AssertionError(e);
          }
        };
    Traffic traffic =
        new Traffic(transport, List.of(endpoint()), (_, _, _) -> {}, 1, Duration.ofMillis(5));
    String table = name + UUID.randomUUID();
    Workload workload =
        switch (name) {
          case "registers" -> new RegisterWorkload(traffic, table);
          case "bank" -> new BankWorkload(traffic, List.of(table + "-1", table + "-2"));
          default -> new StreamWorkload(traffic, table);
        };
    workload.prepare(
        new OwnTables(
            new ClusterClient(server, traffic.urls()),
            new Timing(RealEnvironment.CLOCK, Thread::sleep)));
    workload.start();
    try {
      while (!enough.await(50, TimeUnit.MILLISECONDS)) {
        workload.clients().check();
      }
    } finally {
      workload.clients().stop();
    }
    return workload.verify();
  }
}
