package dev.evenkeel.frontend.api.schema;

import dev.evenkeel.data.model.Limits;
import dev.evenkeel.frontend.api.wire.Member;
import dev.evenkeel.frontend.api.wire.Members;
import dev.evenkeel.frontend.api.wire.Shape;
import dev.evenkeel.frontend.api.wire.Structure;
import java.util.List;

/// Shapes shared by the table operations. Enum values are in the order in which AWS's error
/// messages list them.
public final class TableShapes {
  static final int UNBOUNDED = Integer.MAX_VALUE;
  public static final Shape<String> INDEX_NAME = Shape.name(3, 255);
  static final Shape<String> KEY_NAME = Shape.string(1, Limits.KEY_NAME_BYTES_MAX);
  public static final Shape<String> BILLING_MODE =
      Shape.enumeration("PROVISIONED", "PAY_PER_REQUEST");
  public static final Shape<String> TABLE_CLASS =
      Shape.enumeration("STANDARD", "STANDARD_INFREQUENT_ACCESS");
  public static final Shape<String> REPLICATION_MODE =
      Shape.enumeration("ENABLED", "ENABLED_WITH_OVERRIDES", "DISABLED");
  public static final Shape<String> RESOURCE_ARN = Shape.string(1, 1283);

  private TableShapes() {}

  /// The name and type of a key attribute.
  public static final class Definition {
    private static final Structure.Builder INPUT = Structure.of("AttributeDefinition");
    static final Member<String> NAME = INPUT.required("AttributeName", KEY_NAME);
    static final Member<String> TYPE =
        INPUT.required("AttributeType", Shape.enumeration("B", "N", "S"));
    public static final Shape<List<Members>> LIST = Shape.list(INPUT.build());

    private Definition() {}
  }

  /// One element of a key schema.
  public static final class KeyElement {
    private static final Structure.Builder INPUT = Structure.of("KeySchemaElement");
    static final Member<String> NAME = INPUT.required("AttributeName", KEY_NAME);
    static final Member<String> TYPE =
        INPUT.required("KeyType", Shape.enumeration("HASH", "RANGE"));
    static final Structure SHAPE = INPUT.build();

    /// Unbounded here, because the service model has to allow for global indexes with
    /// multi-attribute keys.
    public static final Shape<List<Members>> LIST = Shape.list(SHAPE, 1, UNBOUNDED);

    private KeyElement() {}
  }

  /// The non-key attributes that an index projects.
  static final class Projection {
    private static final Structure.Builder INPUT = Structure.of("Projection");
    static final Member<String> TYPE =
        INPUT.optional("ProjectionType", Shape.enumeration("ALL", "INCLUDE", "KEYS_ONLY"));
    static final Member<List<String>> ATTRIBUTES =
        INPUT.optional(
            "NonKeyAttributes", Shape.list(KEY_NAME, 1, Limits.PROJECTED_ATTRIBUTES_PER_INDEX_MAX));
    static final Structure SHAPE = INPUT.build();

    private Projection() {}
  }

  /// Provisioned capacity units per second.
  public static final class Throughput {
    private static final Structure.Builder INPUT = Structure.of("ProvisionedThroughput");
    static final Member<Long> READS = INPUT.required("ReadCapacityUnits", Shape.number(1));
    static final Member<Long> WRITES = INPUT.required("WriteCapacityUnits", Shape.number(1));
    public static final Structure SHAPE = INPUT.build();

    private Throughput() {}
  }

  /// The maximum throughput of an on-demand table.
  public static final class OnDemand {
    private static final Structure.Builder INPUT = Structure.of("OnDemandThroughput");
    static final Member<Long> READS = INPUT.optional("MaxReadRequestUnits", Shape.number());
    static final Member<Long> WRITES = INPUT.optional("MaxWriteRequestUnits", Shape.number());
    public static final Structure SHAPE = INPUT.build();

    private OnDemand() {}
  }

  /// Warm throughput, which is available instantly without scaling.
  public static final class Warm {
    private static final Structure.Builder INPUT = Structure.of("WarmThroughput");
    static final Member<Long> READS = INPUT.optional("ReadUnitsPerSecond", Shape.number());
    static final Member<Long> WRITES = INPUT.optional("WriteUnitsPerSecond", Shape.number());
    public static final Structure SHAPE = INPUT.build();

    private Warm() {}
  }

  /// A table's stream settings.
  public static final class Stream {
    private static final Structure.Builder INPUT = Structure.of("StreamSpecification");
    static final Member<Boolean> ENABLED = INPUT.required("StreamEnabled", Shape.bool());
    static final Member<String> VIEW =
        INPUT.optional(
            "StreamViewType",
            Shape.enumeration("OLD_IMAGE", "KEYS_ONLY", "NEW_AND_OLD_IMAGES", "NEW_IMAGE"));
    public static final Structure SHAPE = INPUT.build();

    private Stream() {}
  }

  /// Encryption at rest.
  public static final class Encryption {
    private static final Structure.Builder INPUT = Structure.of("SSESpecification");
    static final Member<Boolean> ENABLED = INPUT.optional("Enabled", Shape.bool());
    static final Member<String> TYPE =
        INPUT.optional("SSEType", Shape.enumeration("AES256", "KMS"));
    static final Member<String> KEY = INPUT.optional("KMSMasterKeyId", Shape.string());
    public static final Structure SHAPE = INPUT.build();

    private Encryption() {}
  }

  /// A table tag. Its service model constraints are checked by `TagRules`.
  public static final class Tag {
    public static final Shape<String> KEY_SHAPE = Shape.string();
    private static final Structure.Builder INPUT = Structure.of("Tag");
    public static final Member<String> KEY = INPUT.optional("Key", KEY_SHAPE);
    public static final Member<String> VALUE = INPUT.optional("Value", Shape.string());
    public static final Shape<List<Members>> LIST = Shape.list(INPUT.build());

    private Tag() {}
  }

  /// An input that consists of only a table name.
  public static final class TableNameInput {
    public final Member<String> tableName;
    public final Structure shape;

    public TableNameInput(String input) {
      Structure.Builder builder = Structure.of(input);
      tableName = builder.required("TableName", Shape.tableName());
      shape = builder.build();
    }
  }
}
