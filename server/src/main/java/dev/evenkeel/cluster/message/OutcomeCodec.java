package dev.evenkeel.cluster.message;

import dev.evenkeel.data.codec.BinaryItem;
import dev.evenkeel.data.codec.GlobalTableCodec;
import dev.evenkeel.data.codec.SchemaCodec;
import dev.evenkeel.data.codec.WireReader;
import dev.evenkeel.data.codec.WireWriter;
import dev.evenkeel.data.model.AttributeValue.Bytes;
import dev.evenkeel.data.model.Limits;
import dev.evenkeel.data.model.Partition;
import dev.evenkeel.data.model.Split;
import dev.evenkeel.data.model.StreamSettings;
import java.io.IOException;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/// Encodes outcomes. The package documentation describes the format.
public final class OutcomeCodec {
  private static final int VERSION = 0x01;

  private static final int APPLIED = 0x01;
  private static final int CONDITION_FAILED = 0x02;
  private static final int REJECTED = 0x03;
  private static final int UNAVAILABLE = 0x04;
  private static final int UNKNOWN = 0x05;
  private static final int CONFLICT = 0x06;
  private static final int TRANSACTED = 0x07;
  private static final int CANCELED = 0x08;
  private static final int COMMIT_STATUS = 0x09;
  private static final int TOO_LARGE = 0x0a;
  private static final int OTHER_EPOCH = 0x0b;
  private static final int BATCH = 0x0c;
  private static final int SYNCHRONIZED = 0x0d;
  private static final int ITEM = 0x11;
  private static final int PAGE = 0x21;
  private static final int CHANGES = 0x22;
  private static final int VERSIONS = 0x23;
  private static final int FOUND = 0x24;
  private static final int PARTIAL = 0x26;
  private static final int CHANGES_WITH_SHARDS = 0x27;
  private static final int NOT_LOADED = 0x25;
  private static final int READ_FAILED = 0x31;
  private static final int NOT_LEADER = 0x32;
  private static final int READ_REJECTED = 0x33;
  private static final int MULTI_READ = 0x41;
  private static final int MULTI_READ_CONFLICT = 0x42;
  private static final int DESCRIBED = 0x51;
  private static final int SPLIT_KEY = 0x52;
  private static final int UPDATES = 0x53;

  private static final int NONE = 0x00;

  /// The typical encoded size of an outcome, excluding its items.
  private static final int BYTES_TYPICAL = 128;

  private OutcomeCodec() {}

  public static byte[] encode(Outcome outcome) {
    return switch (outcome) {
      case WriteOutcome.Applied applied -> applied(applied);
      case WriteOutcome.ConditionFailed(var item) ->
          start(CONDITION_FAILED, bytes(item)).optionalItem(item).finish();
      case WriteOutcome.Rejected(var error) -> {
        WireWriter out = start(REJECTED, 0);
        ErrorCodec.write(error, out);
        yield out.finish();
      }
      case WriteOutcome.Conflict _ -> start(CONFLICT, 0).finish();
      case WriteOutcome.Batch(var parts) -> {
        WireWriter out = start(BATCH, 0).varint(parts.size());
        parts.forEach(part -> part(part, out));
        yield out.finish();
      }
      case WriteOutcome.Transacted(long micros, var effects) -> {
        WireWriter out = start(TRANSACTED, 0).int64(micros).varint(effects.size());
        effects.forEach(effect -> effect(effect, out));
        yield out.finish();
      }
      case WriteOutcome.Canceled(var reasons) -> {
        WireWriter out = start(CANCELED, 0).varint(reasons.size());
        reasons.forEach(reason -> reason(reason, out));
        yield out.finish();
      }
      case WriteOutcome.TooLarge _ -> start(TOO_LARGE, 0).finish();
      case WriteOutcome.OtherEpoch(long epoch) -> start(OTHER_EPOCH, 0).int64(epoch).finish();
      case WriteOutcome.CommitStatus(boolean committed) ->
          start(COMMIT_STATUS, 0).bool(committed).finish();
      case WriteOutcome.Unavailable(var reason) -> start(UNAVAILABLE, 0).text(reason).finish();
      case WriteOutcome.Unknown(var reason) -> start(UNKNOWN, 0).text(reason).finish();
      case ReadOutcome.Item(var item) -> start(ITEM, bytes(item)).optionalItem(item).finish();
      case PageOutcome.Read(var page) -> page(page);
      case SearchOutcome.Found found -> found(FOUND, found).finish();
      case SearchOutcome.Partial(var found, var deferred) -> {
        WireWriter out = found(PARTIAL, found);
        yield out.list(
                deferred,
                each ->
                    out.int64(Double.doubleToLongBits(each.similarity()))
                        .bytes(each.key().array())
                        .varint(each.bytes()))
            .finish();
      }
      case SearchOutcome.NotLoaded _ -> start(NOT_LOADED, 0).finish();
      case ChangesOutcome.Read(var page) -> changes(page);
      case VersionsOutcome.Read(var page) -> page.write(start(VERSIONS, 0)).finish();
      case WriteOutcome.Synchronized(var state, long mark) ->
          start(SYNCHRONIZED, 0).bytes(state.encode()).int64(mark).finish();
      case MultiReadOutcome.Items(long slot, var items) -> {
        WireWriter out = start(MULTI_READ, bytes(items)).int64(slot).varint(items.size());
        items.forEach(out::optionalItem);
        yield out.finish();
      }
      case MultiReadOutcome.Conflict(int index) ->
          start(MULTI_READ_CONFLICT, 0).varint(index).finish();
      case MultiReadOutcome.Updates(long slot, boolean isWhole, var keys, var items) -> {
        WireWriter out = start(UPDATES, 0).int64(slot).bool(isWhole).varint(keys.size());
        for (int i = 0; i < keys.size(); i++) {
          out.bytes(keys.get(i).array()).optionalItem(items.get(i));
        }
        yield out.finish();
      }
      case DescriptionOutcome.Described(var totals, long generation, boolean isBackfilling) -> {
        WireWriter out =
            start(DESCRIBED, 0).int64(generation).bool(isBackfilling).varint(totals.size());
        totals.forEach(total -> out.int64(total.count()).int64(total.bytes()));
        yield out.finish();
      }
      case DescriptionOutcome.SplitKey(var at) -> start(SPLIT_KEY, 0).bytes(at.array()).finish();
      case NotLeader(long hint, var children) -> {
        WireWriter out = start(NOT_LEADER, 0).int64(hint).varint(children.size());
        children.forEach(child ->
            out.int64(child.group())
                .int64(child.table())
                .bytes(child.from().array())
                .bytes(child.to().array()));
        yield out.finish();
      }
      case ReadRejected(var error) -> {
        WireWriter out = start(READ_REJECTED, 0);
        ErrorCodec.write(error, out);
        yield out.finish();
      }
      case ReadFailed(var reason) -> start(READ_FAILED, 0).text(reason).finish();
    };
  }

  /// @throws IOException if the bytes are not a valid outcome of a known version
  public static Outcome decode(byte[] bytes) throws IOException {
    WireReader in = start(bytes);
    Outcome outcome = outcome(in.int8(), in);
    in.end();
    return outcome;
  }

  private static Outcome outcome(int kind, WireReader in) throws IOException {
    return switch (kind) {
      case BATCH -> batch(in);
      case ITEM -> new ReadOutcome.Item(in.optionalItem());
      case PAGE -> new PageOutcome.Read(page(in));
      case FOUND -> found(in);
      case PARTIAL ->
          new SearchOutcome.Partial(
              found(in),
              in.list(
                  Limits.SEARCH_RESULTS_MAX,
                  () ->
                      new SearchOutcome.Deferred(
                          Double.longBitsToDouble(in.int64()),
                          new Bytes(in.bytes()),
                          in.varint())));
      case NOT_LOADED -> new SearchOutcome.NotLoaded();
      case CHANGES -> new ChangesOutcome.Read(changes(in, false));
      case CHANGES_WITH_SHARDS -> new ChangesOutcome.Read(changes(in, true));
      case VERSIONS -> new VersionsOutcome.Read(VersionPage.read(in));
      case SYNCHRONIZED ->
          new WriteOutcome.Synchronized(ReplicationState.decode(in.bytes()), in.int64());
      case MULTI_READ -> multiRead(in);
      case MULTI_READ_CONFLICT -> new MultiReadOutcome.Conflict(in.varint());
      case UPDATES -> updates(in);
      case DESCRIBED -> described(in);
      case SPLIT_KEY -> new DescriptionOutcome.SplitKey(new Bytes(in.bytes()));
      case READ_FAILED -> new ReadFailed(in.text());
      case READ_REJECTED -> new ReadRejected(ErrorCodec.read(in));
      default -> write(kind, in);
    };
  }

  private static WriteOutcome write(int kind, WireReader in) throws IOException {
    return switch (kind) {
      case APPLIED -> applied(in);
      case CONDITION_FAILED -> new WriteOutcome.ConditionFailed(in.optionalItem());
      case REJECTED -> new WriteOutcome.Rejected(ErrorCodec.read(in));
      case CONFLICT -> new WriteOutcome.Conflict();
      case TRANSACTED -> transacted(in);
      case CANCELED -> canceled(in);
      case TOO_LARGE -> new WriteOutcome.TooLarge();
      case OTHER_EPOCH -> new WriteOutcome.OtherEpoch(in.int64());
      case COMMIT_STATUS -> new WriteOutcome.CommitStatus(in.bool());
      case UNAVAILABLE -> new WriteOutcome.Unavailable(in.text());
      case UNKNOWN -> new WriteOutcome.Unknown(in.text());
      case NOT_LEADER -> notLeader(in);
      default -> throw in.malformed("unknown outcome kind " + kind);
    };
  }

  private static NotLeader notLeader(WireReader in) throws IOException {
    long hint = in.int64();
    List<Partition> children = new ArrayList<>();
    for (int left = in.count(Split.CHILDREN); left > 0; left--) {
      children.add(
          new Partition(in.int64(), in.int64(), new Bytes(in.bytes()), new Bytes(in.bytes())));
    }
    return new NotLeader(hint, children);
  }

  private static DescriptionOutcome described(WireReader in) throws IOException {
    long generation = in.int64();
    boolean isBackfilling = in.bool();
    List<Total> totals = new ArrayList<>();
    for (int left = in.count(1 + Limits.LOCAL_INDEXES_MAX); left > 0; left--) {
      totals.add(new Total(in.int64(), in.int64()));
    }
    return new DescriptionOutcome.Described(totals, generation, isBackfilling);
  }

  private static MultiReadOutcome updates(WireReader in) throws IOException {
    long slot = in.int64();
    boolean isWhole = in.bool();
    List<Bytes> keys = new ArrayList<>();
    List<@Nullable BinaryItem> items = new ArrayList<>();
    for (int left = in.varint(); left > 0; left--) {
      keys.add(new Bytes(in.bytes()));
      items.add(in.optionalItem());
    }
    return new MultiReadOutcome.Updates(slot, isWhole, keys, items);
  }

  private static MultiReadOutcome multiRead(WireReader in) throws IOException {
    long slot = in.int64();
    List<@Nullable BinaryItem> items = new ArrayList<>();
    for (int left = in.count(Limits.TRANSACTION_ACTIONS_MAX); left > 0; left--) {
      items.add(in.optionalItem());
    }
    return new MultiReadOutcome.Items(slot, items);
  }

  /// Writes a successful part as its effect, and any other part as the outcome of a single write.
  private static void part(WriteOutcome.Part part, WireWriter out) {
    switch (part) {
      case WriteOutcome.Part.Done(var effect) -> effect(effect, out.bool(true));
      case WriteOutcome.Part.NotDone(var outcome) -> out.bool(false).bytes(encode(outcome));
    }
  }

  private static WriteOutcome batch(WireReader in) throws IOException {
    List<WriteOutcome.Part> parts = new ArrayList<>();
    for (int left = in.count(Request.WRITES_MAX); left > 0; left--) {
      parts.add(
          in.bool()
              ? new WriteOutcome.Part.Done(effect(in))
              : new WriteOutcome.Part.NotDone(singleWrite(in.bytes())));
    }
    return new WriteOutcome.Batch(parts);
  }

  private static WriteOutcome singleWrite(byte[] bytes) throws IOException {
    WireReader in = start(bytes);
    WriteOutcome outcome = write(in.int8(), in);
    in.end();
    return outcome;
  }

  private static WriteOutcome.Effect effect(WireReader in) throws IOException {
    return new WriteOutcome.Effect(in.int64(), in.int64(), halves(in), in.int64());
  }

  private static void effect(WriteOutcome.Effect effect, WireWriter out) {
    out.int64(effect.bytesBefore()).int64(effect.bytesAfter());
    halves(effect.indexHalves(), out);
    out.int64(effect.collectionBytes());
  }

  private static WriteOutcome transacted(WireReader in) throws IOException {
    long micros = in.int64();
    List<WriteOutcome.Effect> effects = new ArrayList<>();
    for (int left = in.count(Limits.TRANSACTION_ACTIONS_MAX); left > 0; left--) {
      effects.add(effect(in));
    }
    return new WriteOutcome.Transacted(micros, effects);
  }

  /// Uses the same encoding as the equivalent outcome of a single write.
  private static void reason(WriteOutcome.Reason reason, WireWriter out) {
    switch (reason) {
      case WriteOutcome.Reason.None _ -> out.int8(NONE);
      case WriteOutcome.Reason.Conflict _ -> out.int8(CONFLICT);
      case WriteOutcome.Reason.ConditionFailed(var item) ->
          out.int8(CONDITION_FAILED).optionalItem(item);
      case WriteOutcome.Reason.Rejected(var error) -> ErrorCodec.write(error, out.int8(REJECTED));
    }
  }

  private static WriteOutcome canceled(WireReader in) throws IOException {
    List<WriteOutcome.Reason> reasons = new ArrayList<>();
    for (int left = in.count(Limits.TRANSACTION_ACTIONS_MAX); left > 0; left--) {
      int kind = in.int8();
      reasons.add(
          switch (kind) {
            case NONE -> WriteOutcome.Reason.None.INSTANCE;
            case CONFLICT -> WriteOutcome.Reason.Conflict.INSTANCE;
            case CONDITION_FAILED -> new WriteOutcome.Reason.ConditionFailed(in.optionalItem());
            case REJECTED -> new WriteOutcome.Reason.Rejected(ErrorCodec.read(in));
            default -> throw in.malformed("unknown cancellation reason " + kind);
          });
    }
    return new WriteOutcome.Canceled(reasons);
  }

  private static WireWriter start(int kind, long bytesOfItems) {
    long bytes = Math.min(BYTES_TYPICAL + bytesOfItems, Integer.MAX_VALUE / 2);
    return new WireWriter((int) bytes).int8(VERSION).int8(kind);
  }

  private static WireReader start(byte[] bytes) throws IOException {
    WireReader in = new WireReader(bytes);
    int version = in.int8();
    if (version != VERSION) {
      throw in.malformed("unknown outcome format version " + version);
    }
    return in;
  }

  private static byte[] applied(WriteOutcome.Applied applied) {
    WireWriter out = start(APPLIED, (long) bytes(applied.before()) + bytes(applied.after()));
    out.optionalItem(applied.before()).optionalItem(applied.after());
    halves(applied.indexHalves(), out);
    return out.int64(applied.collectionBytes()).finish();
  }

  private static WriteOutcome applied(WireReader in) throws IOException {
    BinaryItem before = in.optionalItem();
    BinaryItem after = in.optionalItem();
    return new WriteOutcome.Applied(before, after, halves(in), in.int64());
  }

  private static void halves(Map<String, Long> byIndex, WireWriter out) {
    out.varint(byIndex.size());
    byIndex.forEach((name, halves) -> out.text(name).int64(halves));
  }

  private static Map<String, Long> halves(WireReader in) throws IOException {
    Map<String, Long> byIndex = new LinkedHashMap<>();
    for (int left = in.count(); left > 0; left--) {
      byIndex.put(in.text(), in.int64());
    }
    return byIndex;
  }

  private static byte[] page(Page page) {
    long bytes = bytes(page.last());
    for (BinaryItem item : page.items()) {
      bytes += bytes(item);
    }
    WireWriter out = start(PAGE, bytes).varint(page.items().size());
    page.items().forEach(out::item);
    out.varint(page.evaluated()).int64(page.bytes()).int64(page.fetchedBytes());
    return out.optionalItem(page.last()).finish();
  }

  private static Page page(WireReader in) throws IOException {
    List<BinaryItem> items = new PageItems();
    for (int left = in.count(); left > 0; left--) {
      items.add(in.item());
    }
    return new Page(items, in.varint(), in.int64(), in.int64(), in.optionalItem());
  }

  private static long bytes(List<@Nullable BinaryItem> items) {
    return items.stream().mapToLong(OutcomeCodec::bytes).sum();
  }

  private static int bytes(@Nullable BinaryItem item) {
    return item == null ? 0 : item.bytes().length;
  }

  private static byte[] changes(ChangesPage page) {
    long bytes = 0;
    for (ChangeRecord record : page.records()) {
      bytes += bytes(record.before()) + bytes(record.after());
    }
    // Shard starts are stored only once every process can read them.
    boolean hasShards = page.streams().stream().anyMatch(span -> !span.shards().isEmpty());
    WireWriter out =
        start(hasShards ? CHANGES_WITH_SHARDS : CHANGES, bytes).varint(page.records().size());
    for (ChangeRecord record : page.records()) {
      position(record.position(), out).int64(record.commitMicros()).int8(record.flags());
      if (record.outgoing() != null) {
        GlobalTableCodec.write(record.outgoing().version(), out);
      }
      out.optionalItem(record.before()).optionalItem(record.after());
    }
    position(page.trimmed(), out.int64(page.applied())).varint(page.streams().size());
    for (StreamSpan span : page.streams()) {
      SchemaCodec.write(span.settings(), out);
      bound(span.start(), out);
      StreamSpan.Bound end = span.end();
      out.bool(end != null);
      if (end != null) {
        bound(end, out);
      }
      if (hasShards) {
        out.varint(span.shards().size());
        span.shards()
            .forEach(
                each -> out.int64(each.slot()).int64(each.millis()).int64(each.parentMillis()));
      }
    }
    return out.finish();
  }

  private static ChangesPage changes(WireReader in, boolean hasShards) throws IOException {
    List<ChangeRecord> records = new ArrayList<>();
    for (int left = in.count(); left > 0; left--) {
      ChangePosition position = position(in);
      long micros = in.int64();
      int flags = in.int8();
      if ((flags & ~ChangeRecord.FLAGS) != 0) {
        throw in.malformed("unknown flags of a change record: " + flags);
      }
      ChangeRecord.@Nullable Outgoing outgoing =
          ChangeRecord.isOutgoing(flags)
              ? ChangeRecord.outgoing(flags, GlobalTableCodec.version(in))
              : null;
      records.add(
          new ChangeRecord(
              position,
              micros,
              in.optionalItem(),
              in.optionalItem(),
              ChangeRecord.isByService(flags),
              outgoing));
    }
    long applied = in.int64();
    ChangePosition trimmed = position(in);
    List<StreamSpan> streams = new ArrayList<>();
    for (int left = in.count(); left > 0; left--) {
      StreamSettings settings = SchemaCodec.stream(in);
      StreamSpan span = new StreamSpan(settings, bound(in), in.bool() ? bound(in) : null);
      List<StreamSpan.ShardStart> shards = new ArrayList<>();
      for (int starts = hasShards ? in.count() : 0; starts > 0; starts--) {
        shards.add(new StreamSpan.ShardStart(in.int64(), in.int64(), in.int64()));
      }
      streams.add(span.withShards(shards));
    }
    return new ChangesPage(records, applied, trimmed, streams);
  }

  private static WireWriter position(ChangePosition position, WireWriter out) {
    return out.int64(position.slot()).varint(position.number());
  }

  private static ChangePosition position(WireReader in) throws IOException {
    return new ChangePosition(in.int64(), in.varint());
  }

  private static void bound(StreamSpan.Bound bound, WireWriter out) {
    out.int64(bound.slot()).int64(bound.micros());
  }

  private static StreamSpan.Bound bound(WireReader in) throws IOException {
    return new StreamSpan.Bound(in.int64(), in.int64());
  }

  private static WireWriter found(int kind, SearchOutcome.Found found) {
    WireWriter out = start(kind, 0);
    return out.list(
            found.matches(),
            match -> out.int64(Double.doubleToLongBits(match.similarity())).item(match.entry()))
        .int64(found.compared());
  }

  private static SearchOutcome.Found found(WireReader in) throws IOException {
    return new SearchOutcome.Found(
        in.list(
            Limits.SEARCH_RESULTS_MAX,
            () -> new SearchOutcome.Match(Double.longBitsToDouble(in.int64()), in.item())),
        in.int64());
  }
}
