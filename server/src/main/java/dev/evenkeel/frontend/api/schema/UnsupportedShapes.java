package dev.evenkeel.frontend.api.schema;

import dev.evenkeel.frontend.api.wire.Members;
import dev.evenkeel.frontend.api.wire.Shape;
import dev.evenkeel.frontend.api.wire.Structure;
import java.util.List;

/// Shapes of unsupported features: vector indexes and witnesses of global tables. They are declared
/// in full so that a malformed request gets the same error as on AWS before the feature is
/// rejected.
public final class UnsupportedShapes {
  private static final Shape<String> REGION = Shape.string();
  private static final Shape<Long> POSITIVE = Shape.number(1);

  public static final Shape<List<Members>> VECTOR_INDEXES = Shape.list(vectorIndex("VectorIndex"));
  public static final Shape<List<Members>> VECTOR_INDEX_UPDATES = Shape.list(vectorIndexUpdate());
  public static final Shape<List<Members>> WITNESS_UPDATES = Shape.list(witnessUpdate(), 1, 1);

  private UnsupportedShapes() {}

  private static Structure vectorIndex(String name) {
    Structure.Builder attribute = Structure.of("VectorAttributeDefinition");
    attribute.required("AttributeName", TableShapes.KEY_NAME);
    Structure.Builder element = Structure.of("SearchSchemaElement");
    element.required("AttributeName", Shape.string(0, 65_535));
    element.required("SearchSchemaElementType", Shape.enumeration("HASH", "INLINE_FILTER"));
    Structure.Builder index = Structure.of(name);
    index.required("IndexName", TableShapes.INDEX_NAME);
    index.required("VectorAttribute", attribute.build());
    index.optional("SearchSchema", Shape.list(element.build(), 1, TableShapes.UNBOUNDED));
    index.required("Projection", TableShapes.Projection.SHAPE);
    index.required("Dimensions", POSITIVE);
    index.required("DistanceFunction", Shape.enumeration("COSINE", "DOT_PRODUCT", "EUCLIDEAN"));
    return index.build();
  }

  private static Structure vectorIndexUpdate() {
    Structure.Builder any = Structure.of("VectorIndexUpdate");
    any.optional("Create", vectorIndex("CreateVectorIndexAction"));
    any.optional("Delete", named("DeleteVectorIndexAction"));
    return any.build();
  }

  private static Structure witnessUpdate() {
    Structure.Builder any = Structure.of("GlobalTableWitnessGroupUpdate");
    any.optional("Create", region("CreateGlobalTableWitnessGroupMemberAction"));
    any.optional("Delete", region("DeleteGlobalTableWitnessGroupMemberAction"));
    return any.build();
  }

  private static Structure named(String name) {
    Structure.Builder action = Structure.of(name);
    action.required("IndexName", TableShapes.INDEX_NAME);
    return action.build();
  }

  private static Structure region(String name) {
    Structure.Builder action = Structure.of(name);
    action.required("RegionName", REGION);
    return action.build();
  }
}
