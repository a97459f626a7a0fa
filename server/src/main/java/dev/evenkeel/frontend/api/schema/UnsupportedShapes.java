package dev.evenkeel.frontend.api.schema;

import dev.evenkeel.frontend.api.wire.Members;
import dev.evenkeel.frontend.api.wire.Shape;
import dev.evenkeel.frontend.api.wire.Structure;
import java.util.List;

/// Shapes of an unsupported feature: witnesses of global tables. They are declared in full so that
/// a malformed request gets the same error as on AWS before the feature is rejected.
public final class UnsupportedShapes {
  private static final Shape<String> REGION = Shape.string();

  public static final Shape<List<Members>> WITNESS_UPDATES = Shape.list(witnessUpdate(), 1, 1);

  private UnsupportedShapes() {}

  private static Structure witnessUpdate() {
    Structure.Builder any = Structure.of("GlobalTableWitnessGroupUpdate");
    any.optional("Create", region("CreateGlobalTableWitnessGroupMemberAction"));
    any.optional("Delete", region("DeleteGlobalTableWitnessGroupMemberAction"));
    return any.build();
  }

  private static Structure region(String name) {
    Structure.Builder action = Structure.of(name);
    action.required("RegionName", REGION);
    return action.build();
  }
}
