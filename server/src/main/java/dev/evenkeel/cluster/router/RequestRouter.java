package dev.evenkeel.cluster.router;

import static dev.evenkeel.cluster.router.RouteLookups.NO_KEY;

import dev.evenkeel.cluster.message.ChangesOutcome;
import dev.evenkeel.cluster.message.ChangesPage;
import dev.evenkeel.cluster.message.DescriptionOutcome;
import dev.evenkeel.cluster.message.ItemWrite;
import dev.evenkeel.cluster.message.LocalReplica;
import dev.evenkeel.cluster.message.MultiReadOutcome;
import dev.evenkeel.cluster.message.NotLeader;
import dev.evenkeel.cluster.message.Outcome;
import dev.evenkeel.cluster.message.Page;
import dev.evenkeel.cluster.message.PageOutcome;
import dev.evenkeel.cluster.message.PageRead;
import dev.evenkeel.cluster.message.ReadFailed;
import dev.evenkeel.cluster.message.ReadOutcome;
import dev.evenkeel.cluster.message.ReadRejected;
import dev.evenkeel.cluster.message.Request;
import dev.evenkeel.cluster.message.VersionsOutcome;
import dev.evenkeel.cluster.message.WriteOutcome;
import dev.evenkeel.data.codec.PartitionKeys;
import dev.evenkeel.data.codec.StoredKeys;
import dev.evenkeel.data.model.ApiException;
import dev.evenkeel.data.model.AttributeValue;
import dev.evenkeel.data.model.AttributeValue.Bytes;
import dev.evenkeel.data.model.Partition;
import dev.evenkeel.data.model.Partitioning;
import dev.evenkeel.data.model.TableSchema;
import dev.evenkeel.platform.environment.Environment;
import dev.evenkeel.platform.telemetry.CallTimer;
import dev.evenkeel.platform.telemetry.RequestTrace;
import dev.evenkeel.platform.telemetry.Stage;
import dev.evenkeel.platform.telemetry.Telemetry;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/// Routes each request to a replica that can serve it: writes and consistent reads to the leader,
/// eventually consistent reads to the nearest replica. Thread-safe.
///
/// If the leader is in this process, a request costs a single method call. Otherwise [RetryingCall]
/// finds a replica.
public final class RequestRouter {
  private final Environment environment;
  private final ReplicaLocator replicas;
  private final RouteLookups lookups;
  private final HedgedReads hedgedReads;
  private final VectorRouter vectors;

  public RequestRouter(Environment environment, ReplicaLocator replicas) {
    this(environment, new Telemetry(), replicas);
  }

  public RequestRouter(Environment environment, Telemetry telemetry, ReplicaLocator replicas) {
    this.environment = environment;
    this.replicas = replicas;
    this.lookups = new RouteLookups(environment.tasks(), telemetry, replicas);
    this.hedgedReads = new HedgedReads(environment, replicas.zoneRoundTrip());
    this.vectors = new VectorRouter(environment, replicas, lookups, this);
  }

  public VectorRouter vectors() {
    return vectors;
  }

  /// @param done called exactly once, on any thread
  public void write(ItemWrite write, Consumer<WriteOutcome> done) {
    long group = write.group();
    lookups.lookUp(group, NO_KEY);
    LocalReplica leader = replicas.localLeader(group);
    long deadline = deadline();
    CallTimer timer = RequestTrace.startCall();
    if (leader == null) {
      route(new Request.Write(group, write), WriteOutcome.class, deadline, timer, done);
    } else {
      leader.write(
          write,
          deadline,
          timer,
          outcome -> {
            if (TimedOutcomes.endLocal(timer, group, outcome)) {
              done.accept(outcome);
            } else {
              route(new Request.Write(group, write), WriteOutcome.class, deadline, timer, done);
            }
          });
    }
  }

  /// Writes several distinct items, each of which succeeds or fails independently. Writes for the
  /// same leader are sent together. Blocks, so call it from a virtual thread.
  ///
  /// @return one outcome per write, in order
  public List<WriteOutcome.Part> writeEach(List<ItemWrite> writes) {
    List<WriteOutcome.Part> parts = new ArrayList<>(writeBatched(writes));
    // Resend to the children any writes whose partition has been split in the meantime.
    for (List<Integer> indexes = splitIndexes(parts);
        !indexes.isEmpty();
        indexes = splitIndexes(parts)) {
      List<WriteOutcome.Part> retried = writeBatched(indexes.stream().map(writes::get).toList());
      for (int i = 0; i < indexes.size(); i++) {
        parts.set(indexes.get(i), retried.get(i));
      }
    }
    return parts;
  }

  private static List<Integer> splitIndexes(List<WriteOutcome.Part> parts) {
    return IntStream.range(0, parts.size())
        .filter(index ->
            parts.get(index) instanceof WriteOutcome.Part.NotDone(var outcome)
                && outcome instanceof NotLeader notLeader
                && notLeader.isSplit())
        .boxed()
        .toList();
  }

  private List<WriteOutcome.Part> writeBatched(List<ItemWrite> writes) {
    WriteBatches batches = new WriteBatches(writes, this::group);
    List<CompletableFuture<WriteOutcome>> outcomes = new ArrayList<>();
    for (Request.BatchWrite request : batches.requests()) {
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
        : SplitRedirects.group(replicas, group, write.storedKey());
  }

  /// Returns the group that stores a key, following known splits.
  ///
  /// @param key the stored key
  public long group(Partitioning table, byte[] key) {
    return SplitRedirects.group(replicas, PartitionKeys.group(table, key), key);
  }

  /// Whether a replica in this process currently leads the group.
  public boolean isLedLocally(long group) {
    return replicas.isLedLocally(group);
  }

  private long deadline() {
    return environment.clock().monotonicNanos() + Request.DEADLINE.toNanos();
  }

  /// Sends a change to the partition's leader.
  ///
  /// @param done called exactly once, on any thread
  public void change(Request.Change change, Consumer<WriteOutcome> done) {
    lookups.lookUp(change.group(), NO_KEY);
    route(change, WriteOutcome.class, deadline(), RequestTrace.startCall(), done);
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
    lookups.lookUp(group, key);
    LocalReplica leader = replicas.localLeader(group);
    CallTimer timer = RequestTrace.startCall();
    if (leader == null) {
      dispatch(new Request.Read(group, key, consistent), timer, done);
    } else {
      leader.read(
          key,
          consistent,
          timer,
          outcome -> {
            if (TimedOutcomes.endLocal(timer, group, outcome)) {
              done.accept(outcome);
            } else {
              dispatch(new Request.Read(group, key, consistent), timer, done);
            }
          });
    }
  }

  /// Reads the value of a stored key from a partition.
  ///
  /// @param done called exactly once, on any thread
  public void read(Request.Read request, Consumer<ReadOutcome> done) {
    lookups.lookUp(request.group(), request.key());
    dispatch(request, RequestTrace.startCall(), done);
  }

  private void dispatch(Request.Read request, CallTimer timer, Consumer<ReadOutcome> done) {
    route(request, ReadOutcome.class, deadline(), timer, done);
  }

  /// Reads several items of one partition atomically.
  ///
  /// @param done called exactly once, on any thread
  public void read(Request.MultiRead request, Consumer<MultiReadOutcome> done) {
    lookups.lookUp(request.group(), NO_KEY);
    route(request, MultiReadOutcome.class, deadline(), RequestTrace.startCall(), done);
  }

  /// Reads a page. Blocks, so call it from a virtual thread.
  ///
  /// @throws ApiException an InternalServerError if a partition cannot be read, or the partition's
  ///   own error if it rejects the read
  public Page page(Partitioning table, PageRead read, boolean consistent) {
    return page(table, read, consistent, () -> false);
  }

  /// Reads a page for a caller that may abandon the read.
  ///
  /// @param abandoned once this returns true, the page may end early; called from any thread
  public Page page(
      Partitioning table, PageRead read, boolean consistent, BooleanSupplier abandoned) {
    return page(PartitionKeys.overlapping(table, read.range()), read, consistent, abandoned);
  }

  private Page page(
      List<Partition> partitions, PageRead read, boolean consistent, BooleanSupplier abandoned) {
    return PageScanner.read(
        partitions, read, (group, part) -> page(group, part, consistent, abandoned));
  }

  private Page page(long group, PageRead read, boolean consistent, BooleanSupplier abandoned) {
    lookups.lookUp(group, NO_KEY);
    LocalReplica leader = replicas.localLeader(group);
    CallTimer timer = RequestTrace.startCall();
    PageOutcome outcome =
        leader == null ? new NotLeader(0) : leader.read(read, consistent, abandoned, timer);
    if (!TimedOutcomes.endLocal(timer, group, outcome)) {
      outcome = dispatch(new Request.ReadPage(group, read, consistent), PageOutcome.class, timer);
    }
    return switch (outcome) {
      case PageOutcome.Read(var page) -> page;
      case NotLeader(_, var children) when !children.isEmpty() ->
          page(
              children.stream()
                  .filter(child -> PartitionKeys.intersects(read.range(), child))
                  .toList(),
              read,
              consistent,
              abandoned);
      case NotLeader _ -> throw ApiException.internal(RetryingCall.NO_REPLICA_RESPONDS);
      case ReadRejected(var error) -> throw error;
      case ReadFailed(var reason) -> throw unreadable(reason);
    };
  }

  /// Reads a small single-partition page from a local replica's memory. Never blocks.
  ///
  /// @return null if the caller must fall back to [#page]
  public @Nullable Page pageFromMemory(Partitioning table, PageRead read, boolean consistent) {
    List<Partition> partitions = PartitionKeys.overlapping(table, read.range());
    if (partitions.size() > 1) {
      return null;
    }
    long group = partitions.getFirst().group();
    LocalReplica leader = replicas.localLeader(group);
    if (leader == null) {
      return null;
    }
    CallTimer timer = RequestTrace.startCall();
    @Nullable Page page = leader.readMemory(read, consistent, timer);
    timer.lap(Stage.STORAGE);
    if (page != null) {
      timer.onPage(page.evaluated(), page.items().size());
      lookups.lookUp(group, NO_KEY);
    }
    timer.end(group);
    return page;
  }

  /// Reads change records. Blocks, so call it from a virtual thread.
  ///
  /// @throws ApiException an InternalServerError if the partition cannot be read
  public ChangesPage changes(Request.ReadChanges request) {
    lookups.lookUp(request.group(), NO_KEY);
    LocalReplica leader = replicas.localLeader(request.group());
    CallTimer timer = RequestTrace.startCall();
    ChangesOutcome outcome = leader == null ? new NotLeader(0) : leader.read(request, timer);
    if (!TimedOutcomes.endLocal(timer, request.group(), outcome)) {
      outcome = dispatch(request, ChangesOutcome.class, timer);
    }
    return switch (outcome) {
      case ChangesOutcome.Read(var page) -> page;
      case NotLeader _ -> throw ApiException.internal(RetryingCall.NO_REPLICA_RESPONDS);
      case ReadFailed(var reason) -> throw unreadable(reason);
    };
  }

  /// Reads versions from a partition's leader. Blocks.
  public VersionsOutcome versions(Request.ReadVersions request) {
    lookups.lookUp(request.group(), NO_KEY);
    return dispatch(request, VersionsOutcome.class);
  }

  /// Requests a description of a partition from its leader. Blocks.
  public DescriptionOutcome describe(long group) {
    lookups.lookUp(group, NO_KEY);
    return dispatch(new Request.Describe(group, true), DescriptionOutcome.class);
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
  ///   if it has already been split
  /// @throws ApiException an InternalServerError if the partition cannot be read
  public @Nullable Bytes findSplitKey(Request.FindSplitKey request) {
    lookups.lookUp(request.group(), NO_KEY);
    return switch (dispatch(request, DescriptionOutcome.class)) {
      case DescriptionOutcome.SplitKey(var at) -> at;
      case NotLeader(_, var children) when !children.isEmpty() -> null;
      case NotLeader _ -> throw ApiException.internal(RetryingCall.NO_REPLICA_RESPONDS);
      case ReadFailed(var reason) -> throw unreadable(reason);
      case DescriptionOutcome.Described _ ->
          throw new IllegalStateException("expected a split key but received a description");
    };
  }

  private static ApiException unreadable(String reason) {
    return ApiException.internal("the partition cannot be read: " + reason);
  }

  private <O extends Outcome> void route(
      Request request, Class<O> kind, long deadline, CallTimer timer, Consumer<O> done) {
    long group = request.group();
    if (lookups.isMissing(group)
        && (replicas.children(group).isEmpty() || SplitRedirects.isServedByParent(request))) {
      lookups.await(group, () -> attempt(request, kind, deadline, timer, done));
    } else {
      attempt(request, kind, deadline, timer, done);
    }
  }

  private <O extends Outcome> void attempt(
      Request request, Class<O> kind, long deadline, CallTimer timer, Consumer<O> done) {
    RetryingCall<O> call =
        new RetryingCall<>(environment, replicas, request, kind, deadline, timer);
    if (request.consistent()) {
      call.start(done);
    } else {
      hedgedReads.read((isSecond, first) -> (isSecond ? call.hedge() : call).start(first), done);
    }
  }

  /// Sends the request and blocks until it completes.
  private <O extends Outcome> O dispatch(Request request, Class<O> kind) {
    return dispatch(request, kind, RequestTrace.startCall());
  }

  private <O extends Outcome> O dispatch(Request request, Class<O> kind, CallTimer timer) {
    CompletableFuture<O> result = new CompletableFuture<>();
    route(request, kind, deadline(), timer, result::complete);
    return result.join();
  }
}
