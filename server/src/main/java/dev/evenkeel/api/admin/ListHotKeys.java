package dev.evenkeel.api.admin;

import dev.evenkeel.api.Operation;
import dev.evenkeel.api.Response;
import dev.evenkeel.api.wire.JsonOut;
import dev.evenkeel.api.wire.Member;
import dev.evenkeel.api.wire.Members;
import dev.evenkeel.api.wire.Shape;
import dev.evenkeel.api.wire.Structure;
import dev.evenkeel.catalogue.Catalogue;
import dev.evenkeel.message.KeyUse;
import java.util.List;
import java.util.function.LongFunction;

/// Lists a table's most used and most throttled partition keys.
public final class ListHotKeys implements Operation.Blocking {
  private static final Structure.Builder INPUT = Structure.of("ListHotKeysInput");
  private static final Member<String> TABLE_NAME =
      INPUT.required("TableName", Shape.itemsTableName());
  private static final Structure SHAPE = INPUT.build();
  private final Catalogue catalogue;
  private final LongFunction<List<KeyUse>> keys;

  /// @param keys returns the hot keys for a table ID; blocks
  public ListHotKeys(Catalogue catalogue, LongFunction<List<KeyUse>> keys) {
    this.catalogue = catalogue;
    this.keys = keys;
  }

  @Override
  public String service() {
    return AdminOperations.SERVICE;
  }

  @Override
  public String name() {
    return "ListHotKeys";
  }

  @Override
  public Structure input() {
    return SHAPE;
  }

  @Override
  public Response run(Members request) {
    JsonOut out = JsonOut.start().array("Keys");
    for (KeyUse use : keys.apply(catalogue.table(request.need(TABLE_NAME)).id())) {
      out.object()
          .string("key", use.key())
          .number("requests", use.requests())
          .number("throttled", use.throttled())
          .end();
    }
    return Response.ok(out.endArray());
  }
}
