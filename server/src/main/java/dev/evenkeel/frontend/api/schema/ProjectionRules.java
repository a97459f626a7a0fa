package dev.evenkeel.frontend.api.schema;

import dev.evenkeel.data.model.ApiException;
import dev.evenkeel.data.model.Limits;
import dev.evenkeel.data.model.LocalIndex;
import dev.evenkeel.data.model.TableIndex;
import dev.evenkeel.frontend.api.schema.TableShapes.Projection;
import dev.evenkeel.frontend.api.wire.Members;
import java.util.List;
import org.jspecify.annotations.Nullable;

/// Validates the projections of local and global indexes, using AWS's error messages.
public final class ProjectionRules {
  private static final String INVALID = "One or more parameter values were invalid: ";

  private ProjectionRules() {}

  static LocalIndex.Projection type(Members projection) {
    @Nullable String type = projection.get(Projection.TYPE);
    boolean attributes = projection.has(Projection.ATTRIBUTES);
    if (type == null) {
      throw ApiException.validation(INVALID + "Unknown ProjectionType: null");
    }
    if (attributes && !type.equals("INCLUDE")) {
      throw ApiException.validation(
          INVALID + "ProjectionType is " + type + ", but NonKeyAttributes is specified");
    }
    if (!attributes && type.equals("INCLUDE")) {
      throw ApiException.validation(
          INVALID + "ProjectionType is INCLUDE, but NonKeyAttributes is not specified");
    }
    return LocalIndex.Projection.valueOf(type);
  }

  /// Validates and returns a projection's non-key attribute names.
  static List<String> attributes(Members projection) {
    List<String> attributes = projection.get(Projection.ATTRIBUTES, List.of());
    KeyRules.firstDuplicate(attributes)
        .ifPresent(name -> {
          throw ApiException.validation(INVALID + "Duplicate element in NonKeyAttributes: " + name);
        });
    return attributes;
  }

  /// Checks the limit on projected non-key attributes across all indexes of a table.
  public static void checkProjected(List<LocalIndex> local, List<TableIndex> global) {
    int attributes =
        local.stream().mapToInt(index -> index.nonKeyAttributes().size()).sum()
            + global.stream().mapToInt(index -> index.definition().nonKeyAttributes().size()).sum();
    if (attributes > Limits.PROJECTED_ATTRIBUTES_PER_TABLE_MAX) {
      throw ApiException.validation(
          INVALID
              + "Number of projected attributes in all indexes exceeds limit of "
              + Limits.PROJECTED_ATTRIBUTES_PER_TABLE_MAX
              + ", number of projected attributes:"
              + attributes);
    }
  }
}
