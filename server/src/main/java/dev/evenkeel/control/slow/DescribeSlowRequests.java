package dev.evenkeel.control.slow;

import dev.evenkeel.cluster.message.SlowRequestMessage;
import dev.evenkeel.frontend.api.admin.JsonOperation;
import dev.evenkeel.frontend.api.wire.JsonOut;
import dev.evenkeel.frontend.api.wire.Member;
import dev.evenkeel.frontend.api.wire.Members;
import dev.evenkeel.frontend.api.wire.Shape;
import dev.evenkeel.frontend.api.wire.Structure;
import java.time.Duration;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;

/// The admin operation behind `evenkeel slow`.
///
/// @param threshold a data request that takes this long is slow
public record DescribeSlowRequests(SlowRequestCollector collector, Supplier<Duration> threshold) {
  private static final int LIMIT_DEFAULT = 20;

  private static final Structure.Builder BUILDER = Structure.of("DescribeSlowRequestsInput");
  private static final Member<String> ID = BUILDER.optional("RequestId", Shape.string(1, 64));
  private static final Member<String> TABLE = BUILDER.optional("TableName", Shape.name(3, 255));
  private static final Member<Long> SINCE = BUILDER.optional("SinceSeconds", Shape.number(1));
  private static final Member<Integer> LIMIT = BUILDER.optional("Limit", Shape.integer(1, 500));
  private static final Member<Boolean> LOCAL = BUILDER.optional("Local", Shape.bool());
  private static final Structure INPUT = BUILDER.build();

  public JsonOperation operation() {
    return new JsonOperation("DescribeSlowRequests", INPUT, this::describe);
  }

  private JsonOut describe(Members in) {
    SlowRequestMessage.Found found =
        collector.collect(
            new SlowRequestMessage.Find(
                in.get(ID, ""),
                in.get(TABLE, ""),
                in.get(SINCE, Long.MAX_VALUE),
                in.get(LIMIT, LIMIT_DEFAULT),
                !in.get(LOCAL, false)));
    JsonOut out = JsonOut.start().number("thresholdMillis", threshold.get().toMillis());
    if (found.sinceMillis() != 0) {
      out.number("recordedSinceMillis", found.sinceMillis());
    }
    out.array("causes");
    for (SlowRequestMessage.CauseCount each : found.causes()) {
      out.object()
          .string("cause", each.cause())
          .number("node", each.node())
          .number("requests", each.requests())
          .number("longestMicros", TimeUnit.NANOSECONDS.toMicros(each.longestNanos()))
          .string("message", each.message())
          .end();
    }
    out.endArray().array("requests");
    found.requests().forEach(each -> out.object().members(each.json()).end());
    return out.endArray()
        .numbers("missing", found.missing().stream().map(Integer::longValue).toList());
  }
}
