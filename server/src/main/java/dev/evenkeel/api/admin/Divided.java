package dev.evenkeel.api.admin;

import dev.evenkeel.api.wire.Member;
import dev.evenkeel.api.wire.Members;
import dev.evenkeel.api.wire.Shape;
import dev.evenkeel.api.wire.Structure;
import dev.evenkeel.catalogue.Catalogue;
import dev.evenkeel.model.ApiException;
import dev.evenkeel.model.Partitioning;
import dev.evenkeel.model.Table;
import dev.evenkeel.model.TableIndex;
import org.jspecify.annotations.Nullable;

/// The table or global index named in a request.
record Divided(Table table, @Nullable TableIndex index) {
  /// The input members that name the table and the index.
  record Names(Member<String> table, Member<String> index) {
    static Names in(Structure.Builder input) {
      return new Names(
          input.required("TableName", Shape.tableName()),
          input.optional("IndexName", Shape.name(3, 255)));
    }

    Divided of(Members request, Catalogue catalogue) {
      Table found = catalogue.named(request.need(table));
      @Nullable String name = request.get(index);
      @Nullable TableIndex named = name == null ? null : found.derivation().index(name);
      if (name != null && named == null) {
        throw ApiException.validation(
            "The table does not have the specified global index: " + name);
      }
      return new Divided(found, named);
    }
  }

  Partitioning partitioning() {
    return index == null ? table.schema().partitioning() : index.definition().partitioning();
  }

  /// Returns the current partitioning from the catalogue, or null if the table or index has been
  /// deleted.
  @Nullable Partitioning now(Catalogue catalogue) {
    return catalogue.partitioning(partitioning().table());
  }
}
