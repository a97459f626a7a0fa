package dev.evenkeel.frontend.api.admin;

import dev.evenkeel.cluster.catalogue.Catalogue;
import dev.evenkeel.data.model.ApiException;
import dev.evenkeel.data.model.Partitioning;
import dev.evenkeel.data.model.Table;
import dev.evenkeel.data.model.TableIndex;
import dev.evenkeel.frontend.api.wire.Member;
import dev.evenkeel.frontend.api.wire.Members;
import dev.evenkeel.frontend.api.wire.Shape;
import dev.evenkeel.frontend.api.wire.Structure;
import org.jspecify.annotations.Nullable;

/// The table or global index named in a request.
record TableOrIndex(Table table, @Nullable TableIndex index) {
  /// The input members that name the table and the index.
  record Names(Member<String> table, Member<String> index) {
    static Names in(Structure.Builder input) {
      return new Names(
          input.required("TableName", Shape.tableName()),
          input.optional("IndexName", Shape.name(3, 255)));
    }

    TableOrIndex of(Members request, Catalogue catalogue) {
      Table found = catalogue.named(request.need(table));
      @Nullable String name = request.get(index);
      @Nullable TableIndex named = name == null ? null : found.derivedState().index(name);
      if (name != null && named == null) {
        throw ApiException.validation(
            "The table does not have the specified global index: " + name);
      }
      return new TableOrIndex(found, named);
    }
  }

  Partitioning partitioning() {
    return index == null ? table.schema().partitioning() : index.definition().partitioning();
  }

  /// Returns the current partitioning from the catalogue, or null if the table or index has been
  /// deleted.
  @Nullable Partitioning currentPartitioning(Catalogue catalogue) {
    return catalogue.partitioning(partitioning().table());
  }
}
