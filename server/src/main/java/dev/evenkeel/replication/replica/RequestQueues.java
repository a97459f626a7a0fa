package dev.evenkeel.replication.replica;

import dev.evenkeel.cluster.message.ItemWrite;
import dev.evenkeel.cluster.message.Outcome;
import dev.evenkeel.cluster.message.Request;
import dev.evenkeel.platform.environment.Tasks;
import dev.evenkeel.platform.telemetry.CallTimer;
import java.util.concurrent.Executor;
import java.util.function.Consumer;
import java.util.function.Supplier;

/// Passes each request to the replica's serial executor or to the read pool, and times its wait
/// there. Thread-safe.
final class RequestQueues {
  private final StorageReplica replica;
  private final Tasks tasks;
  private final Reads reads;
  private final MultiReads multiReads;

  RequestQueues(StorageReplica replica, ReplicaContext node, Reads reads) {
    this.replica = replica;
    this.tasks = node.environment().tasks();
    this.reads = reads;
    this.multiReads = new MultiReads(replica, node, reads);
  }

  void handle(Request request, long deadline, CallTimer timer, Consumer<Outcome> done) {
    switch (request) {
      case Request.Change change ->
          change(change, new Writes.Caller(done::accept, deadline, timer));
      case Request.MultiRead multiRead ->
          submit(replica.serial(), timer, () -> multiReads.handle(multiRead, done::accept));
      case Request.Read(_, var key, var consistent) ->
          reads.item(key, consistent, timer, done::accept);
      case Request.ReadPage(_, var page, var consistent) ->
          reads.page(page, consistent, timer, done::accept);
      case Request.SearchVectors search -> reads.search(search, deadline, timer, done::accept);
      case Request.Describe(_, var consistent) ->
          blocking(timer, done, () -> reads.description(consistent));
      case Request.FindSplitKey(_, var byLoad) ->
          blocking(timer, done, () -> reads.splitKey(byLoad));
      case Request.ReadVersions versions -> replica.global().handle(versions, done::accept);
      case Request.ReadChanges changes -> blocking(timer, done, () -> reads.changes(changes));
    }
  }

  void write(ItemWrite write, Writes.Caller caller) {
    submit(replica.serial(), caller.timer(), () -> replica.writes().write(write, caller));
  }

  void change(Request.Change change, Writes.Caller caller) {
    submit(replica.serial(), caller.timer(), () -> replica.writes().change(change, caller));
  }

  private void blocking(CallTimer timer, Consumer<Outcome> done, Supplier<Outcome> read) {
    submit(tasks.reads(), timer, () -> done.accept(read.get()));
  }

  private void submit(Executor executor, CallTimer timer, Runnable work) {
    reads.onArrival(timer);
    timer.submit(executor, work);
  }
}
