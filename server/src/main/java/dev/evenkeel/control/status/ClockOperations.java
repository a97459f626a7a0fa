package dev.evenkeel.control.status;

import dev.evenkeel.cluster.message.HealthVerdict.Problem;
import dev.evenkeel.data.admin.ClockReport;
import dev.evenkeel.data.model.Durations;
import dev.evenkeel.data.monitoring.AlarmKind;
import dev.evenkeel.data.monitoring.Symptom;
import dev.evenkeel.frontend.api.admin.JsonOperation;
import dev.evenkeel.frontend.api.wire.JsonOut;
import dev.evenkeel.frontend.api.wire.Member;
import dev.evenkeel.frontend.api.wire.Shape;
import dev.evenkeel.frontend.api.wire.Structure;
import dev.evenkeel.platform.deletion.TrustedTime;
import dev.evenkeel.replication.storagenode.LocalNodes;
import java.time.Instant;
import java.util.List;
import java.util.concurrent.TimeUnit;

/// Shows the [TrustedTime], raises the alarm for a jump of the clock, and lets an operator accept
/// the wall clock. The other processes learn of that from this one's heartbeats.
///
/// @param save has the trusted time stored soon
public record ClockOperations(LocalNodes nodes, Runnable save) {
  private static final Structure.Builder ACCEPT = Structure.of("AcceptClockInput");

  /// Keeps a request that arrives late from accepting a jump that its sender has not seen.
  private static final Member<Long> UP_TO = ACCEPT.optional("UpTo", Shape.number(1));

  private static final Structure ACCEPT_INPUT = ACCEPT.build();

  public List<JsonOperation> all() {
    return List.of(
        new JsonOperation(
            "DescribeClock",
            Structure.of("DescribeClockInput").build(),
            _ -> JsonOut.of(describe(nodes))),
        new JsonOperation(
            "AcceptClock", ACCEPT_INPUT, request -> accept(request.get(UP_TO, Long.MAX_VALUE))));
  }

  private JsonOut accept(long seconds) {
    nodes.forEach(node -> node.peers().trustedTime().accept(TimeUnit.SECONDS.toMicros(seconds)));
    save.run();
    return JsonOut.of(describe(nodes));
  }

  static ClockReport describe(LocalNodes nodes) {
    TrustedTime.Reading time = nodes.trustedTime().read();
    return new ClockReport(
        text(time.wallMicros()),
        text(time.micros()),
        time.lag().toSeconds(),
        time.lagLeft().toSeconds(),
        time.hasJumped());
  }

  static List<Problem> problems(LocalNodes nodes) {
    ClockReport clock = describe(nodes);
    return clock.jumped()
        ? List.of(
            new Problem(
                "clock",
                "jumped",
                "the cluster's clock has jumped ahead by "
                    + Durations.inWords(Math.round(clock.lagSeconds() / 60.0) * 60)
                    + ": correct it within a day, or run 'evenkeel clock accept' if it is right",
                "the cluster's clock is trusted again"))
        : List.of();
  }

  public List<Symptom> symptoms() {
    return problems(nodes).stream()
        .map(each ->
            new Symptom(
                AlarmKind.CLOCK_JUMPED,
                Symptom.REGION,
                each.message(),
                "a wrong time server, or a clock that was set by hand"))
        .toList();
  }

  private static String text(long micros) {
    return Instant.ofEpochSecond(TimeUnit.MICROSECONDS.toSeconds(micros)).toString();
  }
}
