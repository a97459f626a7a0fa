package dev.evenkeel.frontend.api.schema;

import dev.evenkeel.frontend.api.schema.TableShapes.KeyElement;
import dev.evenkeel.frontend.api.wire.Member;
import dev.evenkeel.frontend.api.wire.Members;
import dev.evenkeel.frontend.api.wire.Shape;
import dev.evenkeel.frontend.api.wire.Structure;
import java.util.List;
import org.jspecify.annotations.Nullable;

/// The request shape for creating or updating a global index.
public final class GlobalIndexShape {
  private final Member<String> name;
  private final @Nullable Member<List<Members>> keys;
  private final @Nullable Member<Members> projection;
  private final Member<Members> provisioned;
  private final Member<Members> maximum;
  private final Member<Members> warm;
  public final Structure structure;

  /// @param defines whether the shape includes the key schema and projection
  public GlobalIndexShape(String structure, boolean defines) {
    Structure.Builder index = Structure.of(structure);
    name = index.required("IndexName", TableShapes.INDEX_NAME);
    keys = defines ? index.required("KeySchema", KeyElement.LIST) : null;
    projection = defines ? index.required("Projection", TableShapes.Projection.SHAPE) : null;
    provisioned = index.optional("ProvisionedThroughput", TableShapes.Throughput.SHAPE);
    maximum = index.optional("OnDemandThroughput", TableShapes.OnDemand.SHAPE);
    warm = index.optional("WarmThroughput", TableShapes.Warm.SHAPE);
    this.structure = index.build();
  }

  /// The parameters that a request gives for one index.
  ///
  /// @param keys its KeySchema; empty if the shape has no such member
  /// @param projection its Projection, or null if the shape has no such member
  public record IndexSpec(
      String name,
      List<Members> keys,
      @Nullable Members projection,
      @Nullable Members provisioned,
      @Nullable Members maximum,
      @Nullable Members warm) {
    /// @param mode the table's billing mode
    CapacityRules capacity(@Nullable String mode) {
      return new CapacityRules("index " + name, mode, provisioned, maximum, warm);
    }
  }

  public IndexSpec read(Members index) {
    return new IndexSpec(
        index.need(name),
        keys == null ? List.of() : index.need(keys),
        projection == null ? null : index.need(projection),
        index.get(provisioned),
        index.get(maximum),
        index.get(warm));
  }

  /// The shapes of UpdateTable's global index actions.
  public static final class Updates {
    static final GlobalIndexShape UPDATE =
        new GlobalIndexShape("UpdateGlobalSecondaryIndexAction", false);
    static final GlobalIndexShape CREATE =
        new GlobalIndexShape("CreateGlobalSecondaryIndexAction", true);
    private static final Structure.Builder DELETE_INPUT =
        Structure.of("DeleteGlobalSecondaryIndexAction");
    static final Member<String> DELETED =
        DELETE_INPUT.required("IndexName", TableShapes.INDEX_NAME);
    private static final Structure.Builder INPUT = Structure.of("GlobalSecondaryIndexUpdate");
    static final Member<Members> UPDATED = INPUT.optional("Update", UPDATE.structure);
    static final Member<Members> CREATED = INPUT.optional("Create", CREATE.structure);
    static final Member<Members> DELETE = INPUT.optional("Delete", DELETE_INPUT.build());
    public static final Shape<List<Members>> LIST = Shape.list(INPUT.build());

    private Updates() {}
  }
}
