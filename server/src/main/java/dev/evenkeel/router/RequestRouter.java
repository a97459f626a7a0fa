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

/// Leads each request to a replica that may answer it: writes and consistent reads to the leader,
/// eventual reads to the nearest. Any thread.
///
/// Where the leader is in this process and answers, a request costs one call; else [Attempts] finds
/// who does.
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

  /// Writes that fill a table which is being restored, as [#writeEach] does; waits for nodes that
  /// have too much to do.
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

  /// Writes of different items, each of which succeeds or fails alone; what one leader gets travels
  /// together. Blocks, so call it from a virtual thread.
  ///
  /// @return one for each, in order
  public List<WriteOutcome.Part> writeEach(List<ItemWrite> writes) {
    return writeEach(writes, false);
  }

  private List<WriteOutcome.Part> writeEach(List<ItemWrite> writes, boolean loads) {
    List<WriteOutcome.Part> parts = new ArrayList<>(writeTogether(writes, loads));
    // Of a partition that was split meanwhile: they travel once more, to its children.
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

  /// Where a write was not done, for such a reason.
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

  /// The group that keeps the item of a write, as far as is known.
  public long group(ItemWrite write) {
    long group = write.group();
    return replicas.children(group).isEmpty()
        ? group
        : Successors.group(replicas, group, write.storedKey());
  }

  /// The group that keeps a key, as far as is known.
  ///
  /// @param key as it is stored
  public long group(Partitioning table, byte[] key) {
    return Successors.group(replicas, PartitionKeys.group(table, key), key);
  }

  /// Whether a replica of this process leads that group at this moment.
  public boolean isLedHere(long group) {
    return replicas.isLedHere(group);
  }

  private long deadline() {
    return environment.clock().monotonicNanos() + Request.DEADLINE.toNanos();
  }

  /// Has a partition changed by its leader.
  ///
  /// @param done called exactly once, on any thread
  public void change(Request.Change change, Consumer<WriteOutcome> done) {
    questions.ask(change.group(), NO_KEY);
    seek(change, WriteOutcome.class, deadline(), done);
  }

  /// Reads one item.
  ///
  /// @param consistent whether no acknowledged write may be missing
  /// @param done called exactly once, on the calling thread when the item is in memory here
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

  /// Reads what a partition has under a stored key.
  ///
  /// @param done called exactly once, on any thread
  public void read(Request.Read request, Consumer<ReadOutcome> done) {
    questions.ask(request.group(), request.key());
    found(request, done);
  }

  private void found(Request.Read request, Consumer<ReadOutcome> done) {
    seek(request, ReadOutcome.class, deadline(), done);
  }

  /// Looks at several items of a partition at one moment.
  ///
  /// @param done called exactly once, on any thread
  public void read(Request.Together request, Consumer<TogetherOutcome> done) {
    questions.ask(request.group(), NO_KEY);
    seek(request, TogetherOutcome.class, deadline(), done);
  }

  /// Reads a page; blocks, so call it from a virtual thread.
  ///
  /// @throws ApiException an InternalServerError, when a partition cannot be read; what it says
  ///   where it refuses to be
  public Page page(Partitioning table, PageRead read, boolean consistent) {
    return page(table, read, consistent, () -> false);
  }

  /// The same for somebody who may not wait until the end.
  ///
  /// @param abandoned from when on the page may end anywhere; any thread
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

  /// Reads a page of one partition that a replica here has in memory, if it is not a large one.
  /// Never blocks.
  ///
  /// @return null when [#page] has to find it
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

  /// Reads change records; blocks, so call it from a virtual thread.
  ///
  /// @throws ApiException an InternalServerError, when the partition cannot be read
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

  /// Asks the leader of a partition about it; blocks.
  public DescriptionOutcome describe(long group) {
    questions.ask(group, NO_KEY);
    return found(new Request.Describe(group, true), DescriptionOutcome.class);
  }

  /// How many bytes of items a partition has; 0 where nobody says. Blocks.
  public long bytes(long group) {
    return describe(group) instanceof DescriptionOutcome.Described described
        ? described.items().bytes()
        : 0;
  }

  /// Where a partition is to be split, as its leader finds; blocks.
  ///
  /// @return what comes behind the table's number and kind; empty where it cannot be split, null
  ///   where it has been split
  /// @throws ApiException an InternalServerError, when the partition cannot be read
  public @Nullable Bytes middle(Request.Halve request) {
    questions.ask(request.group(), NO_KEY);
    return switch (found(request, DescriptionOutcome.class)) {
      case DescriptionOutcome.Halved(var at) -> at;
      case NotLeader(_, var children) when !children.isEmpty() -> null;
      case NotLeader _ -> throw ApiException.internal(Attempts.NOBODY);
      case Unreadable(var reason) -> throw unreadable(reason);
      case DescriptionOutcome.Described _ ->
          throw new IllegalStateException("described where it was to be halved");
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

  /// Blocks.
  private <O extends Outcome> O found(Request request, Class<O> kind) {
    CompletableFuture<O> found = new CompletableFuture<>();
    seek(request, kind, deadline(), found::complete);
    return found.join();
  }
}
