package dev.evenkeel.router;

import static dev.evenkeel.router.RouteQuestions.NO_KEY;

import dev.evenkeel.codec.PartitionKeys;
import dev.evenkeel.codec.StoredKeys;
import dev.evenkeel.environment.Environment;
import dev.evenkeel.message.ChangesOutcome;
import dev.evenkeel.message.ChangesPage;
import dev.evenkeel.message.DescriptionOutcome;
import dev.evenkeel.message.ItemWrite;
import dev.evenkeel.message.LocalReplica;
import dev.evenkeel.message.NotLeader;
import dev.evenkeel.message.Outcome;
import dev.evenkeel.message.Page;
import dev.evenkeel.message.PageOutcome;
import dev.evenkeel.message.PageRead;
import dev.evenkeel.message.ReadOutcome;
import dev.evenkeel.message.Refused;
import dev.evenkeel.message.Request;
import dev.evenkeel.message.TogetherOutcome;
import dev.evenkeel.message.Unreadable;
import dev.evenkeel.message.WriteOutcome;
import dev.evenkeel.model.ApiException;
import dev.evenkeel.model.AttributeValue;
import dev.evenkeel.model.AttributeValue.Bytes;
import dev.evenkeel.model.Partition;
import dev.evenkeel.model.Partitioning;
import dev.evenkeel.model.TableSchema;
import dev.evenkeel.telemetry.Telemetry;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/// Routes each request to a replica that can serve it: writes and consistent reads to the leader,
/// eventually consistent reads to the nearest replica. Thread-safe.
///
/// If the leader is in this process, a request costs a single method call. Otherwise [Attempts]
/// finds a replica.
public final class RequestRouter {

  private static final Duration BUSY_PAUSE = Duration.ofMillis(200);
  private static final int BUSY_TRIES_MAX = 50;

  private final Environment environment;
  private final Replicas replicas;
  private final RouteQuestions questions;
  private final Hedges hedges;

  public RequestRouter(Environment environment, Replicas replicas) {
    this(environment, new Telemetry(), replicas);
  }

  public RequestRouter(Environment environment, Telemetry telemetry, Replicas replicas) {
    this.environment = environment;
    this.replicas = replicas;
    this.questions = new RouteQuestions(environment.tasks(), telemetry, replicas);
    this.hedges = new Hedges(environment);
  }

  /// @param done called exactly once, on any thread
  public void write(ItemWrite write, Consumer<WriteOutcome> done) {
    long group = write.group();
    questions.ask(group, NO_KEY);
    LocalReplica leader = replicas.leaderHere(group);
    long until = deadline();
    if (leader == null) {
      seek(new Request.Write(group, write), WriteOutcome.class, until, done);
    } else {
      leader.write(
          write,
          until,
          outcome -> {
            if (outcome instanceof NotLeader) {
              seek(new Request.Write(group, write), WriteOutcome.class, until, done);
            } else {
              done.accept(outcome);
            }
          });
    }
  }

  /// Writes items into a table that is being restored. Works like [#writeEach], but waits and
  /// retries when a node is overloaded.
  public List<WriteOutcome.Part> load(List<ItemWrite> writes) {
    List<WriteOutcome.Part> parts = new ArrayList<>(writeEach(writes, true));
    try {
      List<Integer> busy = places(parts, RequestRouter::isBusy);
      for (int tries = 0; !busy.isEmpty() && tries < BUSY_TRIES_MAX; tries++) {
        environment.tasks().pause(BUSY_PAUSE);
        List<WriteOutcome.Part> again = writeEach(busy.stream().map(writes::get).toList(), true);
        for (int i = 0; i < again.size(); i++) {
          parts.set(busy.get(i), again.get(i));
        }
        busy = places(parts, RequestRouter::isBusy);
      }
    } catch (InterruptedException _) {
      Thread.currentThread().interrupt();
    }
    return parts;
  }

  private static boolean isBusy(WriteOutcome outcome) {
    return outcome instanceof WriteOutcome.Unavailable
        || (outcome instanceof WriteOutcome.Rejected(var error) && error.isBusyPartition());
  }

  /// Writes several distinct items, each of which succeeds or fails independently. Writes for the
  /// same leader are sent together. Blocks, so call it from a virtual thread.
  ///
  /// @return one outcome per write, in order
  public List<WriteOutcome.Part> writeEach(List<ItemWrite> writes) {
    return writeEach(writes, false);
  }

  private List<WriteOutcome.Part> writeEach(List<ItemWrite> writes, boolean loads) {
    List<WriteOutcome.Part> parts = new ArrayList<>(writeTogether(writes, loads));
    // Resend to the children any writes whose partition has been split in the meantime.
    for (List<Integer> places = divided(parts); !places.isEmpty(); places = divided(parts)) {
      List<WriteOutcome.Part> again =
          writeTogether(places.stream().map(writes::get).toList(), loads);
      for (int i = 0; i < places.size(); i++) {
        parts.set(places.get(i), again.get(i));
      }
    }
    return parts;
  }

  private static List<Integer> divided(List<WriteOutcome.Part> parts) {
    return places(
        parts, outcome -> outcome instanceof NotLeader notLeader && notLeader.isDivided());
  }

  /// Returns the indexes of the writes that failed with an outcome matching `reason`.
  private static List<Integer> places(
      List<WriteOutcome.Part> parts, Predicate<WriteOutcome> reason) {
    return IntStream.range(0, parts.size())
        .filter(place ->
            parts.get(place) instanceof WriteOutcome.Part.NotDone(var outcome)
                && reason.test(outcome))
        .boxed()
        .toList();
  }

  private List<WriteOutcome.Part> writeTogether(List<ItemWrite> writes, boolean loads) {
    WriteBatches batches = new WriteBatches(writes, this::group, loads);
    List<CompletableFuture<WriteOutcome>> outcomes = new ArrayList<>();
    for (Request.WriteEach request : batches.requests()) {
      CompletableFuture<WriteOutcome> outcome = new CompletableFuture<>();
      change(request, outcome::complete);
      outcomes.add(outcome);
    }
    return batches.parts(outcomes.stream().map(CompletableFuture::join).toList());
  }

  /// Returns the group that stores the written item, following known splits.
  public long group(ItemWrite write) {
    long group = write.group();
    return replicas.children(group).isEmpty()
        ? group
        : Successors.group(replicas, group, write.storedKey());
  }

  /// Returns the group that stores a key, following known splits.
  ///
  /// @param key the stored key
  public long group(Partitioning table, byte[] key) {
    return Successors.group(replicas, PartitionKeys.group(table, key), key);
  }

  /// Whether a replica in this process currently leads the group.
  public boolean isLedHere(long group) {
    return replicas.isLedHere(group);
  }

  private long deadline() {
    return environment.clock().monotonicNanos() + Request.DEADLINE.toNanos();
  }

  /// Sends a change to the partition's leader.
  ///
  /// @param done called exactly once, on any thread
  public void change(Request.Change change, Consumer<WriteOutcome> done) {
    questions.ask(change.group(), NO_KEY);
    seek(change, WriteOutcome.class, deadline(), done);
  }

  /// Reads one item.
  ///
  /// @param consistent whether the read must reflect all acknowledged writes
  /// @param done called exactly once; on the calling thread if the item is in local memory
  public void read(
      TableSchema table,
      AttributeValue partition,
      @Nullable AttributeValue sort,
      boolean consistent,
      Consumer<ReadOutcome> done) {
    byte[] key = StoredKeys.item(table.id(), partition, sort);
    long group = PartitionKeys.group(table.partitioning(), key);
    questions.ask(group, key);
    LocalReplica leader = replicas.leaderHere(group);
    if (leader == null) {
      found(new Request.Read(group, key, consistent), done);
    } else {
      leader.read(
          key,
          consistent,
          outcome -> {
            if (outcome instanceof NotLeader) {
              found(new Request.Read(group, key, consistent), done);
            } else {
              done.accept(outcome);
            }
          });
    }
  }

  /// Reads the value of a stored key from a partition.
  ///
  /// @param done called exactly once, on any thread
  public void read(Request.Read request, Consumer<ReadOutcome> done) {
    questions.ask(request.group(), request.key());
    found(request, done);
  }

  private void found(Request.Read request, Consumer<ReadOutcome> done) {
    seek(request, ReadOutcome.class, deadline(), done);
  }

  /// Reads several items of one partition atomically.
  ///
  /// @param done called exactly once, on any thread
  public void read(Request.Together request, Consumer<TogetherOutcome> done) {
    questions.ask(request.group(), NO_KEY);
    seek(request, TogetherOutcome.class, deadline(), done);
  }

  /// Reads a page. Blocks, so call it from a virtual thread.
  ///
  /// @throws ApiException an InternalServerError if a partition cannot be read, or the partition's
  ///     own error if it rejects the read
  public Page page(Partitioning table, PageRead read, boolean consistent) {
    return page(table, read, consistent, () -> false);
  }

  /// Reads a page for a caller that may abandon the read.
  ///
  /// @param abandoned once this returns true, the page may end early; called from any thread
  public Page page(
      Partitioning table, PageRead read, boolean consistent, BooleanSupplier abandoned) {
    return page(PartitionKeys.reached(table, read.range()), read, consistent, abandoned);
  }

  private Page page(
      List<Partition> partitions, PageRead read, boolean consistent, BooleanSupplier abandoned) {
    return Pages.read(partitions, read, (group, part) -> page(group, part, consistent, abandoned));
  }

  private Page page(long group, PageRead read, boolean consistent, BooleanSupplier abandoned) {
    questions.ask(group, NO_KEY);
    LocalReplica leader = replicas.leaderHere(group);
    PageOutcome outcome =
        leader == null ? new NotLeader(0) : leader.read(read, consistent, abandoned);
    if (outcome instanceof NotLeader) {
      outcome = found(new Request.ReadPage(group, read, consistent), PageOutcome.class);
    }
    return switch (outcome) {
      case PageOutcome.Read(var page) -> page;
      case NotLeader(_, var children) when !children.isEmpty() ->
          page(
              children.stream()
                  .filter(child -> PartitionKeys.reaches(read.range(), child))
                  .toList(),
              read,
              consistent,
              abandoned);
      case NotLeader _ -> throw ApiException.internal(Attempts.NOBODY);
      case Refused(var error) -> throw error;
      case Unreadable(var reason) -> throw unreadable(reason);
    };
  }

  /// Reads a small single-partition page from a local replica's memory. Never blocks.
  ///
  /// @return null if the caller must fall back to [#page]
  public @Nullable Page pageFromMemory(Partitioning table, PageRead read, boolean consistent) {
    List<Partition> partitions = PartitionKeys.reached(table, read.range());
    if (partitions.size() > 1) {
      return null;
    }
    long group = partitions.getFirst().group();
    LocalReplica leader = replicas.leaderHere(group);
    @Nullable Page page = leader == null ? null : leader.readMemory(read, consistent);
    if (page != null) {
      questions.ask(group, NO_KEY);
    }
    return page;
  }

  /// Reads change records. Blocks, so call it from a virtual thread.
  ///
  /// @throws ApiException an InternalServerError if the partition cannot be read
  public ChangesPage changes(Request.ReadChanges request) {
    questions.ask(request.group(), NO_KEY);
    LocalReplica leader = replicas.leaderHere(request.group());
    ChangesOutcome outcome = leader == null ? new NotLeader(0) : leader.read(request);
    if (outcome instanceof NotLeader) {
      outcome = found(request, ChangesOutcome.class);
    }
    return switch (outcome) {
      case ChangesOutcome.Read(var page) -> page;
      case NotLeader _ -> throw ApiException.internal(Attempts.NOBODY);
      case Unreadable(var reason) -> throw unreadable(reason);
    };
  }

  /// Requests a description of a partition from its leader. Blocks.
  public DescriptionOutcome describe(long group) {
    questions.ask(group, NO_KEY);
    return found(new Request.Describe(group, true), DescriptionOutcome.class);
  }

  /// Returns the total size of a partition's items, or 0 if it cannot be determined. Blocks.
  public long bytes(long group) {
    return describe(group) instanceof DescriptionOutcome.Described described
        ? described.items().bytes()
        : 0;
  }

  /// Requests a split key from the partition's leader. Blocks.
  ///
  /// @return the key without its table ID and kind; empty if the partition cannot be split, or null
  ///     if it has already been split
  /// @throws ApiException an InternalServerError if the partition cannot be read
  public @Nullable Bytes middle(Request.Halve request) {
    questions.ask(request.group(), NO_KEY);
    return switch (found(request, DescriptionOutcome.class)) {
      case DescriptionOutcome.Halved(var at) -> at;
      case NotLeader(_, var children) when !children.isEmpty() -> null;
      case NotLeader _ -> throw ApiException.internal(Attempts.NOBODY);
      case Unreadable(var reason) -> throw unreadable(reason);
      case DescriptionOutcome.Described _ ->
          throw new IllegalStateException("expected a split key but received a description");
    };
  }

  private static ApiException unreadable(String reason) {
    return ApiException.internal("the partition cannot be read: " + reason);
  }

  private <O extends Outcome> void seek(
      Request request, Class<O> kind, long until, Consumer<O> done) {
    long group = request.group();
    if (questions.lacks(group)
        && (replicas.children(group).isEmpty() || Successors.isOfFormer(request))) {
      questions.await(group, () -> attempt(request, kind, until, done));
    } else {
      attempt(request, kind, until, done);
    }
  }

  private <O extends Outcome> void attempt(
      Request request, Class<O> kind, long until, Consumer<O> done) {
    if (request.consistent()) {
      new Attempts<>(environment, replicas, request, kind, until, done).start();
    } else {
      hedges.read(
          (isSecond, first) ->
              new Attempts<>(environment, replicas, request, kind, until, first).start(isSecond),
          done);
    }
  }

  /// Sends the request and blocks until it completes.
  private <O extends Outcome> O found(Request request, Class<O> kind) {
    CompletableFuture<O> found = new CompletableFuture<>();
    seek(request, kind, deadline(), found::complete);
    return found.join();
  }
}
