package dev.evenkeel.service.stream;

import dev.evenkeel.cluster.message.ChangePosition;
import dev.evenkeel.cluster.message.ChangeRecord;
import dev.evenkeel.cluster.message.ChangesPage;
import dev.evenkeel.cluster.message.Page;
import dev.evenkeel.cluster.message.StreamSpan;
import dev.evenkeel.data.model.ApiException;
import dev.evenkeel.data.stream.Position;
import dev.evenkeel.data.stream.StreamSource;
import dev.evenkeel.platform.environment.Clock;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/// A stream of this region as a [StreamSource]. It runs the code of the four public operations, but
/// saves their JSON and can list a part of the shards.
///
/// It presents all shards of a partition as one, under the ID of the first. A rollover thus does
/// not delay a consumer, and a partition needs only one checkpoint.
public final class LocalStream implements StreamSource<LocalStream.Change> {
  /// Stands for the first record that a shard ever had, so that a listing needs no reads.
  private static final String BEGINNING = "0";

  /// The size limit of a page, which only its first record may exceed.
  public static final int PAGE_BYTES_MAX = 256 << 10;

  private final StreamReader reader;
  private final String arn;
  private final Clock clock;
  private final Selection selection;

  /// A record, and the page that it was read with.
  public record Change(StreamReader.Records page, ChangeRecord record) {}

  /// Selects the shards to list.
  @FunctionalInterface
  public interface Selection {
    Selection ALL = (_, _) -> true;

    boolean includes(TableStream stream, long group);
  }

  /// @param clock the clock of the reader
  public LocalStream(StreamReader reader, String arn, Clock clock, Selection selection) {
    this.reader = reader;
    this.arn = arn;
    this.clock = clock;
    this.selection = selection;
  }

  @Override
  public List<Shard> shards() throws IOException {
    TableStream stream = stream();
    List<Shard> shards = new ArrayList<>();
    for (long group : stream.groups()) {
      if (selection.includes(stream, group)) {
        @Nullable Long split = stream.parent(group);
        @Nullable String parent = split == null ? null : stream.shardId(split);
        shards.add(new Shard(stream.shardId(group), parent, BEGINNING, !stream.isActive(group)));
      }
    }
    return shards;
  }

  @Override
  public @Nullable String iterator(String shardId, @Nullable Position position) throws IOException {
    TableStream stream = stream();
    long group = StreamReader.group(stream, shardId);
    ChangesPage page = reader.advertised(group);
    @Nullable StreamSpan span = stream.span(page);
    if (span == null) {
      if (stream.isActive(group) && stream.status() != TableStream.Status.DISABLED) {
        throw new IOException("the stream has not reached " + shardId + " yet");
      }
      return null;
    }
    ChangePosition beginning = ChangePosition.endOf(span.start().slot());
    ChangePosition after =
        switch (position) {
          case null -> beginning.max(ChangePosition.endOf(page.applied()));
          case Position.Oldest _ -> beginning.max(page.trimmed());
          case Position.At _ -> beginning;
          case Position.After(String number) ->
              Objects.requireNonNull(SequenceNumber.parse(number)).position();
          case Position.Finished _ -> throw new IllegalArgumentException("the shard is finished");
        };
    return new ShardIterator(arn, shardId, after, clock.wallMillis(), 0).encode();
  }

  @Override
  public Page<Change> records(String iterator, int limit) throws IOException {
    StreamReader.Records page;
    try {
      page =
          reader.records(
              stream(),
              Objects.requireNonNull(ShardIterator.parse(iterator)),
              limit,
              PAGE_BYTES_MAX,
              true);
    } catch (ApiException e) {
      if (e.kind() == ApiException.Kind.RESOURCE_NOT_FOUND) {
        var _ = stream();
      }
      throw e;
    }
    @Nullable ShardIterator next = page.next();
    return new Page<>(
        page.records().stream().map(record -> new Change(page, record)).toList(),
        next == null ? null : next.encode());
  }

  @Override
  public Duration retention() {
    return reader.retention();
  }

  @Override
  public String sequenceNumber(Change change) {
    return change.page.sequenceNumber(change.record);
  }

  @Override
  public Position position(String iterator) {
    return new Position.After(
        SequenceNumber.local(Objects.requireNonNull(ShardIterator.parse(iterator)).after()).text());
  }

  /// A stale catalogue or a wrong clock can hide a stream, so its absence must not count as the
  /// loss of a shard.
  private TableStream stream() throws IOException {
    @Nullable TableStream stream = reader.findRetained(arn);
    if (stream == null) {
      throw new MissingStreamException(arn);
    }
    return stream;
  }

  /// The stream has expired, or this process does not know it yet.
  public static final class MissingStreamException extends IOException {
    private static final long serialVersionUID = 1L;

    MissingStreamException(String arn) {
      super("stream " + arn + " not found");
    }
  }
}
