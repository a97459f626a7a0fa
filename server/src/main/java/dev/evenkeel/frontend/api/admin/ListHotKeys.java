package dev.evenkeel.frontend.api.admin;

import dev.evenkeel.cluster.catalogue.Catalogue;
import dev.evenkeel.cluster.message.KeyUsage;
import dev.evenkeel.frontend.api.Response;
import dev.evenkeel.frontend.api.wire.JsonOut;
import dev.evenkeel.frontend.api.wire.Member;
import dev.evenkeel.frontend.api.wire.Members;
import dev.evenkeel.frontend.api.wire.Shape;
import dev.evenkeel.frontend.api.wire.Structure;
import java.util.List;
import java.util.function.LongFunction;

/// Lists a table's most used and most throttled partition keys.
public final class ListHotKeys implements AdminOperation {
  private static final Structure.Builder INPUT = Structure.of("ListHotKeysInput");
  private static final Member<String> TABLE_NAME =
      INPUT.required("TableName", Shape.itemsTableName());
  private static final Structure SHAPE = INPUT.build();
  private final Catalogue catalogue;
  private final LongFunction<List<KeyUsage>> keys;

  /// @param keys returns the hot keys for a table ID; blocks
  public ListHotKeys(Catalogue catalogue, LongFunction<List<KeyUsage>> keys) {
    this.catalogue = catalogue;
    this.keys = keys;
  }

  @Override
  public Structure input() {
    return SHAPE;
  }

  @Override
  public Response run(Members request) {
    JsonOut out = JsonOut.start().array("Keys");
    for (KeyUsage usage : keys.apply(catalogue.table(request.need(TABLE_NAME)).id())) {
      out.object()
          .string("key", usage.key())
          .number("requests", usage.requests())
          .number("throttled", usage.throttled())
          .end();
    }
    return Response.ok(out.endArray());
  }
}
