package dev.evenkeel.platform.telemetry;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

class RequestTraceTest {
  private long now = -50;
  private final RequestTrace trace =
      new RequestTrace(() -> now, (_, _, _, _, _) -> {}, "BatchWriteItem");

  private void spend(CallTimer timer, Stage stage, long nanos) {
    now += nanos;
    timer.lap(stage);
  }

  private RequestRecord finish(String error) {
    return trace.toRecord("ID", now + 50, 200, error);
  }

  @Test
  void onlyTheSlowestOfParallelCallsCounts() {
    now += 3;
    trace.run(() -> {
      CallTimer fast = RequestTrace.startCall();
      CallTimer slow = RequestTrace.startCall();
      spend(fast, Stage.STORAGE, 10);
      fast.end(1);
      spend(slow, Stage.SYNC, 90);
      slow.end(2);
    });
    now += 4;

    RequestRecord request = finish("");
    assertThat(request.stages())
        .isEqualTo(Map.of(Stage.ADMISSION, 3L, Stage.SYNC, 100L, Stage.RESPONSE, 4L));
    assertThat(request.call().partition()).isEqualTo(2);
  }

  @Test
  void consecutiveCallsOnAnotherThreadAddUp() {
    List<Runnable> forked = new ArrayList<>();
    trace.run(() ->
        forked.add(
            RequestTrace.continued(() -> {
              for (long partition = 1; partition <= 2; partition++) {
                now += 2;
                CallTimer call = RequestTrace.startCall();
                spend(call, Stage.STORAGE, 10);
                call.onPage(100, 1);
                call.end(partition);
              }
            })));
    now += 7;
    forked.getFirst().run();

    RequestRecord request = finish("");
    assertThat(request.stages())
        .isEqualTo(
            Map.of(Stage.QUEUE, 7L, Stage.ADMISSION, 2L, Stage.ROUTING, 2L, Stage.STORAGE, 20L));
    assertThat(request.steps()).isEqualTo(2);
    assertThat(request.entries()).isEqualTo(new RequestRecord.Entries(200, 2, 0));
  }

  @Test
  void theNetworkGetsWhatTheReplicaDoesNotReport() {
    trace.run(() -> {
      CallTimer call = RequestTrace.startCall();
      now += 10_000;
      call.onResponse(2, new ReplicaWork(0, 0, 1, 6, 3, 0, false));
      call.onFailure("the store rejects writes: bad key 'secret'");
      call.end(5);
    });

    RequestRecord request = finish("ServiceUnavailable");
    assertThat(request.stages())
        .isEqualTo(Map.of(Stage.SYNC, 1_000L, Stage.QUORUM, 6_000L, Stage.NETWORK, 3_000L));
    assertThat(request.call())
        .isEqualTo(new RequestRecord.Call(5, 2, 3, 0, 0, false, false, "the store rejects writes"));
  }
}
