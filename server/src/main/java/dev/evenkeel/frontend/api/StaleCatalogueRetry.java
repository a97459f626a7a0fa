package dev.evenkeel.frontend.api;

import dev.evenkeel.cluster.catalogue.CatalogueRefresher;
import dev.evenkeel.data.model.ApiException;
import dev.evenkeel.frontend.api.wire.Members;
import dev.evenkeel.platform.environment.Tasks;
import dev.evenkeel.platform.telemetry.RequestTrace;
import java.util.Set;

/// Wraps an operation in a multi-node cluster. If a request fails in a way that a stale catalogue
/// view could explain, refreshes the view and retries once. As a result, once one node reports a
/// table or an index as ACTIVE, no other node rejects a valid request for it. A request that a
/// stale view sends to a deleted partition still fails, but with an error that clients retry.
///
/// [Attempt] selects those errors. The retry is safe because a rejected request has had no effect.
///
/// A control-plane change refreshes the view before its first attempt, because a stale view can
/// also make it succeed wrongly: enabling a setting that the view still shows as enabled writes
/// nothing.
public final class StaleCatalogueRetry implements ForwardingOperation {
  /// Changes that do not involve the catalogue, and that an operator needs during an outage.
  private static final Set<String> WITHOUT_QUORUM =
      Set.of("SetLogLevel", "SilenceAlarm", "TestAlarms");

  private final Operation operation;
  private final Tasks tasks;
  private final CatalogueRefresher catalogue;
  private final boolean refreshesFirst;

  public StaleCatalogueRetry(Operation operation, Tasks tasks, CatalogueRefresher catalogue) {
    this(operation, tasks, catalogue, false);
  }

  /// Wraps a control-plane operation. As in the AWS API, the operation's name indicates whether it
  /// is read-only.
  public static StaleCatalogueRetry ofControlPlane(
      Operation operation, Tasks tasks, CatalogueRefresher catalogue) {
    boolean isReadOnly = !AuditLog.isChange(operation.name());
    return WITHOUT_QUORUM.contains(operation.name())
        ? new StaleCatalogueRetry(operation, tasks, catalogue)
        : new StaleCatalogueRetry(operation, tasks, catalogue, !isReadOnly);
  }

  private StaleCatalogueRetry(
      Operation operation, Tasks tasks, CatalogueRefresher catalogue, boolean refreshesFirst) {
    this.refreshesFirst = refreshesFirst;
    this.operation = operation;
    this.tasks = tasks;
    this.catalogue = catalogue;
  }

  @Override
  public Operation operation() {
    return operation;
  }

  /// Each attempt is authorized against the view that it runs on.
  @Override
  public void authorizeAndRun(Members members, Reply reply) {
    run(members, reply);
  }

  @Override
  public void run(Members members, Reply reply) {
    if (refreshesFirst) {
      refreshAndRun(members, reply);
    } else {
      attempt(members, reply, Attempt.first(() -> refreshAndRun(members, reply)));
    }
  }

  private void attempt(Members members, Reply reply, Attempt attempt) {
    attempt.run(() -> attempt(members, reply.during(attempt)));
  }

  private void attempt(Members members, Reply reply) {
    try {
      operation.authorizeAndRun(members, reply);
    } catch (Throwable cause) {
      reply.fail(cause);
    }
  }

  private void refreshAndRun(Members members, Reply reply) {
    tasks.fork(
        "catalogue-retry",
        RequestTrace.continued(() -> {
          try {
            catalogue.catchUp();
          } catch (Throwable cause) {
            if (cause instanceof ApiException failure && !refreshesFirst) {
              // A batch of statements still runs those that are valid on the old view.
              attempt(members, reply, Attempt.last(failure));
            } else {
              reply.fail(cause);
            }
            return;
          }
          attempt(members, reply);
        }));
  }
}
