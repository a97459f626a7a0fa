package dev.evenkeel.frontend.api.item;

import dev.evenkeel.cluster.message.PageRead;
import dev.evenkeel.data.codec.BinaryItem;
import dev.evenkeel.data.expression.Projection;
import dev.evenkeel.data.model.ApiException;
import dev.evenkeel.data.model.GlobalIndex;
import dev.evenkeel.data.model.LocalIndex;
import dev.evenkeel.data.model.TableSchema;
import dev.evenkeel.frontend.api.wire.HashOrder;
import java.util.List;
import org.jspecify.annotations.Nullable;

/// The attributes that a Query or Scan returns, according to the request's Select and projection.
///
/// @param countOnly whether to return only the number of items
/// @param projection the attributes to return, or null for all
/// @param all whether all item attributes are requested, even those that the index does not project
public record Selection(boolean countOnly, @Nullable Projection projection, boolean all) {
  private static final String INVALID = "One or more parameter values were invalid: ";

  /// @param select the request's Select, or null
  /// @param projection from ProjectionExpression or AttributesToGet, or null
  /// @param parameter the name of the parameter that supplied the projection
  /// @param indexed whether the request names an index
  /// @throws ApiException a ValidationException if Select conflicts with the projection
  static Selection of(
      @Nullable String select, @Nullable Projection projection, String parameter, boolean indexed) {
    if (projection != null && select != null && !select.equals("SPECIFIC_ATTRIBUTES")) {
      throw ApiException.validation(
          select.equals("COUNT")
              ? "Cannot specify the " + parameter + " when choosing to get only the Count"
              : "Cannot specify the " + parameter + " when choosing to get " + select);
    }
    if (projection == null && "SPECIFIC_ATTRIBUTES".equals(select)) {
      throw ApiException.validation(
          "Must specify the AttributesToGet or ProjectionExpression when choosing to get"
              + " SPECIFIC_ATTRIBUTES");
    }
    if ("ALL_PROJECTED_ATTRIBUTES".equals(select) && !indexed) {
      throw ApiException.validation(
          "ALL_PROJECTED_ATTRIBUTES can be used only when Querying using an IndexName");
    }
    return new Selection("COUNT".equals(select), projection, "ALL_ATTRIBUTES".equals(select));
  }

  /// Returns how to fetch the base item if the index does not project all requested attributes,
  /// otherwise null.
  PageRead.@Nullable Fetch fetch(QueryRange range) {
    TableSchema table = range.table();
    @Nullable LocalIndex index = range.index();
    if (index == null || index.projection() == LocalIndex.Projection.ALL) {
      return null;
    }
    boolean needsFetch =
        all
            || (projection != null
                && !projection.topLevelNames().stream().allMatch(range::projects));
    return needsFetch ? new PageRead.Fetch(table.id(), table.keys()) : null;
  }

  /// @throws ApiException a ValidationException if the index does not project all requested
  ///   attributes
  void requireProjectedBy(GlobalRange range) {
    GlobalIndex index = range.index();
    if (index.projection() == LocalIndex.Projection.ALL) {
      return;
    }
    if (all) {
      throw ApiException.validation(
          INVALID
              + "Select type ALL_ATTRIBUTES is not supported for global secondary index "
              + index.name()
              + " because its projection type is not ALL");
    }
    if (projection != null) {
      List<String> missing =
          projection.topLevelNames().stream().filter(name -> !range.projects(name)).toList();
      if (!missing.isEmpty()) {
        throw ApiException.validation(
            INVALID
                + "Global secondary index "
                + index.name()
                + " does not project "
                + HashOrder.of(missing));
      }
    }
  }

  BinaryItem apply(BinaryItem item) {
    return projection == null ? item : projection.apply(item);
  }
}
