package dev.evenkeel.frontend.api.schema;

import dev.evenkeel.data.model.ApiException;
import dev.evenkeel.data.model.KeySchema.KeyAttribute;
import dev.evenkeel.data.model.Table;
import dev.evenkeel.data.model.TableIndex;
import dev.evenkeel.frontend.api.wire.Member;
import dev.evenkeel.frontend.api.wire.Members;
import dev.evenkeel.frontend.api.wire.Shape;
import dev.evenkeel.frontend.api.wire.Structure;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// Validates and applies the vector index change of one UpdateTable request.
public final class VectorIndexUpdate {
  private static final String INVALID = "One or more parameter values were invalid: ";

  private static final VectorIndexRules.IndexShape CREATED =
      new VectorIndexRules.IndexShape("CreateVectorIndexAction");
  private static final Structure.Builder DELETED = Structure.of("DeleteVectorIndexAction");
  private static final Member<String> DELETED_NAME =
      DELETED.required("IndexName", TableShapes.INDEX_NAME);
  private static final Structure.Builder UPDATE = Structure.of("VectorIndexUpdate");
  private static final Member<Members> CREATE = UPDATE.optional("Create", CREATED.structure);
  private static final Member<Members> DELETE = UPDATE.optional("Delete", DELETED.build());

  public static final Shape<List<Members>> LIST = Shape.list(UPDATE.build());

  private final @Nullable Members created;
  private final @Nullable String deleted;
  private final KeyRules definitions;

  /// @param updates the request's VectorIndexUpdates
  /// @param definitions the request's AttributeDefinitions, or null
  public VectorIndexUpdate(List<Members> updates, @Nullable List<Members> definitions) {
    if (updates.size() > 1) {
      throw GlobalIndexUpdates.oneAtATime();
    }
    if (updates.stream().anyMatch(update -> update.has(CREATE) == update.has(DELETE))) {
      throw ApiException.validation(
          INVALID + "A VectorIndexUpdate must have exactly one of Create and Delete");
    }
    this.created = updates.isEmpty() ? null : updates.getFirst().get(CREATE);
    this.deleted =
        updates.isEmpty() || created != null
            ? null
            : updates.getFirst().need(DELETE).need(DELETED_NAME);
    this.definitions =
        new KeyRules(definitions == null || created == null ? List.of() : definitions);
  }

  public boolean isEmpty() {
    return created == null && deleted == null;
  }

  public @Nullable String deleted() {
    return deleted;
  }

  public boolean creates() {
    return created != null;
  }

  /// See [GlobalIndexUpdates#checkOneAtATime(Table)].
  public void checkOneAtATime(Table table, GlobalIndexUpdates others) {
    if (!isEmpty()) {
      if (others.createsOrDeletes()) {
        throw GlobalIndexUpdates.oneAtATime();
      }
      GlobalIndexUpdates.checkOneAtATime(table, Stream.ofNullable(deleted).toList());
    }
  }

  public Table applied(Table table, GlobalIndexUpdates.Allocation allocation) {
    if (deleted != null) {
      @Nullable TableIndex known = table.derivedState().index(deleted);
      if (known == null || !known.isVector() || known.status() == TableIndex.Status.DELETING) {
        throw GlobalIndexUpdates.notFound(table, deleted);
      }
      return table.withDerivedState(state -> state.deleting(deleted));
    }
    if (created == null) {
      return table;
    }
    GlobalIndexUpdates.checkNew(table, created.need(CREATED.name));
    List<KeyAttribute> defined = new ArrayList<>(table.definitions());
    for (KeyAttribute given : definitions.definitions()) {
      if (defined.stream().noneMatch(each -> each.name().equals(given.name()))) {
        defined.add(given);
      } else if (!defined.contains(given)) {
        throw ApiException.validation(INVALID + "Attributes cannot be redefined: " + given.name());
      }
    }
    TableIndex index =
        new VectorIndexRules(KeyRules.of(defined), table.schema().keys()).index(CREATED, created);
    return table
        .withDefinitions(defined)
        .withDerivedState(state ->
            state.plus(GlobalIndexRules.numbered(index, allocation.id(), allocation.partitions())))
        .withOnlyUsedDefinitions();
  }
}
