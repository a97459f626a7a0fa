package dev.evenkeel.frontend.api.table;

import dev.evenkeel.data.model.ApiException;
import dev.evenkeel.data.model.DerivedState;
import dev.evenkeel.data.model.Expiry;
import dev.evenkeel.data.model.Table;
import dev.evenkeel.frontend.api.Needs;
import dev.evenkeel.frontend.api.Operation;
import dev.evenkeel.frontend.api.Response;
import dev.evenkeel.frontend.api.wire.JsonOut;
import dev.evenkeel.frontend.api.wire.Member;
import dev.evenkeel.frontend.api.wire.Members;
import dev.evenkeel.frontend.api.wire.Shape;
import dev.evenkeel.frontend.api.wire.Structure;
import org.jspecify.annotations.Nullable;

/// Enables or disables Time to Live (TTL) for a table.
final class UpdateTimeToLive implements Operation.Blocking {
  private static final Structure.Builder SPECIFICATION = Structure.of("TimeToLiveSpecification");
  private static final Member<Boolean> ENABLED = SPECIFICATION.required("Enabled", Shape.bool());
  private static final Member<String> ATTRIBUTE =
      SPECIFICATION.required("AttributeName", Shape.string(1, 255));

  private static final Structure.Builder INPUT = Structure.of("UpdateTimeToLiveInput");
  private static final Member<String> TABLE_NAME = INPUT.required("TableName", Shape.tableName());
  private static final Member<Members> TTL =
      INPUT.required("TimeToLiveSpecification", SPECIFICATION.build());
  private static final Structure SHAPE = INPUT.build();

  private final ReplicaChanges replicas;
  private final TableWaiter waiter;

  UpdateTimeToLive(ReplicaChanges replicas, TableWaiter waiter) {
    this.replicas = replicas;
    this.waiter = waiter;
  }

  @Override
  public Structure input() {
    return SHAPE;
  }

  @Override
  public void needs(Members request, Needs needs) {
    needs.table(request.need(TABLE_NAME));
  }

  @Override
  public Response run(Members request) {
    Members requested = request.need(TTL);
    boolean enabled = requested.need(ENABLED);
    String attribute = requested.need(ATTRIBUTE);
    Table updated =
        replicas.change(
            request.need(TABLE_NAME),
            table -> {
              TableStates.checkChangeable(table);
              return table.withDerivedState(before -> changed(before, enabled, attribute));
            });
    waiter.await(updated, UpdateTimeToLive::isPending);
    return Response.ok(
        JsonOut.start()
            .object("TimeToLiveSpecification")
            .bool("Enabled", enabled)
            .string("AttributeName", attribute)
            .end());
  }

  /// Returns the active or pending TTL setting, or null if there is none.
  static @Nullable Expiry expiry(Table table) {
    return expiry(table.derivedState());
  }

  private static @Nullable Expiry expiry(DerivedState derivation) {
    Expiry stored = derivation.expiry();
    boolean isDisabled =
        stored != null && stored.status() == Expiry.Status.DISABLING && derivation.isConfigured();
    return isDisabled ? null : stored;
  }

  private static boolean isPending(Table table) {
    Expiry expiry = expiry(table);
    return expiry != null && expiry.status() != Expiry.Status.ENABLED;
  }

  private static DerivedState changed(DerivedState before, boolean enabled, String attribute) {
    Expiry current = expiry(before);
    if (current == null) {
      if (!enabled) {
        throw ApiException.validation("TimeToLive is already disabled");
      }
      return before.withExpiry(new Expiry(attribute, Expiry.Status.ENABLING));
    }
    if (!current.attribute().equals(attribute)) {
      throw ApiException.validation(
          "TimeToLive is active on a different AttributeName: current AttributeName is "
              + current.attribute());
    }
    if (enabled && current.status() != Expiry.Status.DISABLING) {
      throw ApiException.validation("TimeToLive is already enabled");
    }
    if (current.status() != Expiry.Status.ENABLED) {
      throw ApiException.validation(
          "Time to live has been modified multiple times within a fixed interval");
    }
    return before.withExpiry(current.with(Expiry.Status.DISABLING));
  }
}
