package dev.evenkeel.api;

import dev.evenkeel.api.wire.Members;
import dev.evenkeel.api.wire.Structure;
import dev.evenkeel.catalogue.CatchUps;
import dev.evenkeel.environment.Tasks;
import dev.evenkeel.model.ApiException;
import java.util.stream.Stream;

/// Wraps an operation in a multi-node cluster. If a request fails in a way that a stale catalogue
/// view could explain, refreshes the view and retries once. As a result, once one node reports a
/// table as ACTIVE or deleted, every other node does too.
///
/// The retry is safe because a request that fails with "not found" or "in use" has had no effect.
///
/// A control-plane change refreshes the view before its first attempt, because a stale view can
/// also make it succeed wrongly: enabling a setting that the view still shows as enabled writes
/// nothing.
public final class SecondLook implements Operation {
  private final Operation operation;
  private final Tasks tasks;
  private final CatchUps catalogue;
  private final boolean refreshesFirst;

  public SecondLook(Operation operation, Tasks tasks, CatchUps catalogue) {
    this(operation, tasks, catalogue, false);
  }

  /// Wraps a control-plane operation. As in the AWS API, the operation's name indicates whether it
  /// is read-only.
  public static SecondLook ofControlPlane(Operation operation, Tasks tasks, CatchUps catalogue) {
    boolean isReadOnly =
        Stream.of("Describe", "List", "Get").anyMatch(operation.name()::startsWith);
    return new SecondLook(operation, tasks, catalogue, !isReadOnly);
  }

  private SecondLook(Operation operation, Tasks tasks, CatchUps catalogue, boolean refreshesFirst) {
    this.refreshesFirst = refreshesFirst;
    this.operation = operation;
    this.tasks = tasks;
    this.catalogue = catalogue;
  }

  @Override
  public String service() {
    return operation.service();
  }

  @Override
  public String name() {
    return operation.name();
  }

  @Override
  public String id() {
    return operation.id();
  }

  @Override
  public Structure input() {
    return operation.input();
  }

  @Override
  public void run(Members members, Reply reply) {
    if (refreshesFirst) {
      lookAgain(members, reply);
    } else {
      attempt(members, reply.unless(cause -> isOfView(cause) && lookAgain(members, reply)));
    }
  }

  private void attempt(Members members, Reply reply) {
    try {
      operation.run(members, reply);
    } catch (Throwable cause) {
      reply.fail(cause);
    }
  }

  private static boolean isOfView(Throwable cause) {
    return cause instanceof ApiException error
        && switch (error.kind()) {
          case RESOURCE_NOT_FOUND, TABLE_NOT_FOUND, RESOURCE_IN_USE -> true;
          case OBJECT_NOT_FOUND, SCALED_NOT_FOUND -> true;
          default -> false;
        };
  }

  private boolean lookAgain(Members members, Reply reply) {
    tasks.fork(
        "second-look",
        () -> {
          try {
            catalogue.catchUp();
          } catch (Throwable cause) {
            reply.fail(cause);
            return;
          }
          attempt(members, reply);
        });
    return true;
  }
}
