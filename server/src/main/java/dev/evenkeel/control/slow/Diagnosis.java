package dev.evenkeel.control.slow;

import dev.evenkeel.cluster.message.NodeDelay;
import dev.evenkeel.cluster.message.NodeDelay.Source;
import dev.evenkeel.control.slow.Cause.Kind;
import dev.evenkeel.platform.environment.Network;
import dev.evenkeel.platform.telemetry.RequestRecord;
import dev.evenkeel.platform.telemetry.Stage;
import java.util.Arrays;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.function.IntFunction;
import java.util.function.IntSupplier;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// Finds the dominant cause of one slow or failed request.
///
/// The longest stage shows which nodes the request waited for, but not why: a slow disk, a slow
/// link and a lack of CPU time all delay an acknowledgment. The largest delay that those nodes have
/// measured themselves decides, if it is large enough to explain the stage.
///
/// @param router the number of the process that served the request
/// @param delays returns the recent delays of a node, by number
/// @param absent returns the number of an unreachable node that the partition may need, or 0
record Diagnosis(
    RequestRecord request, int router, IntFunction<List<NodeDelay>> delays, IntSupplier absent) {
  /// A step can meet the same delay about this often, as when it waits for one sync after another.
  private static final int REPEATS_MAX = 4;

  /// A process whose threads were this late has not run at all.
  private static final int PAUSE_MILLIS = 1_000;

  /// A high estimate of the time to step over one deleted entry and its old versions.
  private static final long NANOS_PER_TOMBSTONE = 20_000;

  private record Evidence(int node, NodeDelay delay) {
    /// Late threads delay both directions of a round trip.
    int weight() {
      return delay.source() == Source.LINK ? delay.millis() / 2 : delay.millis();
    }
  }

  Cause cause(SlowRequest.Kind kind, long slowNanos) {
    if (kind == SlowRequest.Kind.THROTTLED) {
      return throttled();
    }
    if (kind == SlowRequest.Kind.FAILED && request.nanos() < slowNanos) {
      return call().silent() == 0 ? failed() : silent();
    }
    return switch (request.dominant()) {
      case QUEUE -> queue();
      case ADMISSION -> onRouter("to parse, authorize and admit the request");
      case ROUTING -> routing();
      case NETWORK ->
          measured(cpu(replica()), cpu(router), link(replica(), router))
              .orElseGet(() -> late(replica()));
      case STORAGE -> storage();
      case SYNC ->
          measured(disk(replica()), cpu(replica()))
              .orElseGet(() -> slowDisk(replica(), stageMillis() / Math.max(1, request.steps())));
      case QUORUM -> quorum();
      case RESPONSE -> onRouter("to build the response, or to send earlier ones on the connection");
    };
  }

  private RequestRecord.Call call() {
    return request.call();
  }

  private int replica() {
    return call().replica() == 0 ? router : call().replica();
  }

  private long stageMillis() {
    return TimeUnit.NANOSECONDS.toMillis(request.nanos(request.dominant()));
  }

  private Cause throttled() {
    if (!call().isThrottled()) {
      return on(
          Kind.THROTTLED,
          replica(),
          "throttled table %s: it or one of its indexes lacks capacity, or it overloads a node;"
              + " the client's error names the limit",
          request.table());
    }
    return call().hasHotKey()
        ? hotKey()
        : on(
            Kind.THROTTLED,
            replica(),
            "throttled partition %d of table %s, which exceeds its limit or overloads a node",
            call().partition(),
            request.table());
  }

  private Cause hotKey() {
    return on(
        Kind.HOT_KEY,
        replica(),
        "has a hot key in partition %d; 'evenkeel hot %s' shows it",
        call().partition(),
        request.table().contains(",") ? "TABLE" : request.table());
  }

  private Cause failed() {
    return on(
        Kind.FAILED,
        replica(),
        "could not serve the request: %s",
        call().failure().isEmpty() ? request.error() : call().failure());
  }

  private Cause silent() {
    return on(
        Kind.UNRESPONSIVE, call().silent(), "did not respond: it was paused, stopped or cut off");
  }

  private Cause queue() {
    boolean isOnReplica = 2 * call().queueNanos() >= request.nanos(Stage.QUEUE);
    int node = isOnReplica ? replica() : router;
    return measured(cpu(node))
        .orElseGet(() ->
            isOnReplica && call().hasHotKey()
                ? hotKey()
                : on(Kind.QUEUE, node, "had other work queued before the request"));
  }

  private Cause onRouter(String work) {
    return measured(cpu(router))
        .orElseGet(() -> on(Kind.ROUTER, router, "took %d ms %s", stageMillis(), work));
  }

  private Cause routing() {
    int member = call().silent() != 0 || call().failure().isEmpty() ? 0 : absent.getAsInt();
    if (member != 0) {
      return on(
          Kind.UNRESPONSIVE,
          member,
          "is unreachable, and partition %d has no leader",
          call().partition());
    }
    return call().silent() != 0
        ? silent()
        : measured(cpu(router))
            .orElseGet(() ->
                on(
                    Kind.NO_LEADER,
                    router,
                    call().failure().isEmpty()
                        ? "had to wait for partition %d, as during an election, a split or a conflict"
                        : "found no leader for partition %d",
                    call().partition()));
  }

  /// A scan over deleted entries delays threads itself, so it is checked first.
  private Cause storage() {
    RequestRecord.Entries entries = request.entries();
    if (entries.skipped() > entries.scanned()
        && entries.skipped() * NANOS_PER_TOMBSTONE >= request.nanos(Stage.STORAGE)) {
      return on(
          Kind.DELETED_ITEMS,
          replica(),
          "stepped over %,d deleted items of table %s to return %,d",
          entries.skipped(),
          request.table(),
          entries.returned());
    }
    return measured(cpu(replica()), disk(replica()))
        .orElseGet(() ->
            entries.scanned() > 0
                ? on(
                    Kind.STORAGE,
                    replica(),
                    "read %,d items to return %,d",
                    entries.scanned(),
                    entries.returned())
                : on(
                    Kind.STORAGE,
                    replica(),
                    "took %d ms to read, evaluate or store the data",
                    stageMillis()));
  }

  private Cause quorum() {
    int acceptor = call().acceptor();
    if (acceptor == 0) {
      return measured(cpu(replica()), disk(replica()))
          .orElseGet(() ->
              on(
                  Kind.QUORUM,
                  replica(),
                  "waited for the other replicas of partition %d",
                  call().partition()));
    }
    return measured(disk(acceptor), link(acceptor, replica()), cpu(acceptor), cpu(replica()))
        .orElseGet(() -> late(acceptor));
  }

  private static Cause late(int node) {
    return on(Kind.UNKNOWN, node, "responded late, but reported no slow disk, link or CPU");
  }

  private Stream<Evidence> reported(int node, Source source) {
    return delays.apply(node).stream()
        .filter(delay -> delay.source() == source)
        .map(delay -> new Evidence(node, delay));
  }

  private @Nullable Evidence cpu(int node) {
    return reported(node, Source.CPU).findFirst().orElse(null);
  }

  private @Nullable Evidence disk(int node) {
    return reported(node, Source.DISK).findFirst().orElse(null);
  }

  /// The end with more links that are about as slow is the likelier cause.
  private @Nullable Evidence link(int one, int other) {
    int millis =
        Stream.concat(reported(one, Source.LINK), reported(other, Source.LINK))
            .filter(each -> each.delay.peer() == (each.node == one ? other : one))
            .mapToInt(each -> each.delay.millis())
            .max()
            .orElse(0);
    boolean isOther = linksSlowerThan(millis / 2, other) > linksSlowerThan(millis / 2, one);
    return millis == 0
        ? null
        : new Evidence(
            isOther ? other : one,
            new NodeDelay(Source.LINK, isOther ? one : other, millis, false));
  }

  private long linksSlowerThan(int millis, int node) {
    return reported(node, Source.LINK).filter(each -> each.delay.millis() > millis).count();
  }

  private Optional<Cause> measured(@Nullable Evidence... candidates) {
    long repeats =
        switch (request.dominant()) {
          case NETWORK, SYNC, QUORUM -> REPEATS_MAX * Math.max(1L, request.steps());
          default -> REPEATS_MAX;
        };
    return Arrays.stream(candidates)
        .filter(Objects::nonNull)
        // A request can meet the end of a pause, but not a small part of a round trip.
        .filter(each ->
            each.delay.source() != Source.LINK
                || each.delay.millis() <= REPEATS_MAX * stageMillis())
        .max(Comparator.comparingInt(Evidence::weight))
        .filter(each -> each.delay.millis() * repeats >= stageMillis())
        .map(each -> explain(each.node, each.delay));
  }

  private static Cause explain(int node, NodeDelay delay) {
    return switch (delay.source()) {
      case DISK, DISK_MIN -> slowDisk(node, delay.millis());
      case LINK ->
          on(
              Kind.SLOW_LINK,
              node,
              "has a slow link to node %d: a round trip takes %d ms",
              delay.peer(),
              delay.millis());
      case CPU ->
          delay.millis() >= PAUSE_MILLIS
              ? on(Kind.UNRESPONSIVE, node, "was paused for %d ms", delay.millis())
              : on(
                  Kind.CPU,
                  node,
                  "is short of CPU time: its threads ran up to %d ms late",
                  delay.millis());
    };
  }

  private static Cause slowDisk(int node, long millis) {
    return on(Kind.SLOW_DISK, node, "has a slow disk: a log sync takes %d ms", millis);
  }

  @SuppressWarnings("AnnotateFormatMethod") // The annotation is not a dependency.
  private static Cause on(Kind kind, int node, String format, Object... arguments) {
    String name = (node >= Network.FIRST_ROUTER ? "router " : "node ") + node;
    return new Cause(kind, node, name + " " + String.format(Locale.ROOT, format, arguments));
  }
}
