package dev.evenkeel.frontend.api.item;

import dev.evenkeel.data.codec.BinaryItem;
import dev.evenkeel.data.model.AttributeValue;
import dev.evenkeel.data.model.Limits;
import dev.evenkeel.frontend.api.wire.ItemJsonReader;
import dev.evenkeel.frontend.api.wire.Member;
import dev.evenkeel.frontend.api.wire.Members;
import dev.evenkeel.frontend.api.wire.Shape;
import dev.evenkeel.frontend.api.wire.Structure;
import java.util.List;
import java.util.SequencedMap;

/// Shapes shared by the item operations. Enum values are in the order in which AWS's error messages
/// list them.
public final class ItemShapes {
  static final Shape<BinaryItem> ITEM =
      Shape.delegated("PutItemInputAttributeMap", ItemJsonReader::read);
  static final Shape<BinaryItem> KEY = Shape.delegated("Key", ItemJsonReader::read);
  public static final Shape<BinaryItem> VALUES =
      Shape.delegated("ExpressionAttributeValueMap", ItemJsonReader::readSubstitutions);
  static final Shape<BinaryItem> START_KEY = Shape.delegated("Key", ItemJsonReader::readStartKey);
  static final Shape<AttributeValue> VALUE =
      Shape.delegated("AttributeValue", ItemJsonReader::readValue);
  static final Shape<String> ATTRIBUTE_NAME = Shape.string(0, Limits.ATTRIBUTE_NAME_BYTES_MAX);
  static final Shape<List<String>> ATTRIBUTE_NAMES =
      Shape.list(ATTRIBUTE_NAME, 1, Integer.MAX_VALUE);
  public static final Shape<SequencedMap<String, String>> NAMES =
      Shape.map(Shape.string(), ATTRIBUTE_NAME);
  static final Shape<String> INDEX_NAME = Shape.name(3, 255);
  static final Shape<String> CONDITIONAL_OPERATOR = Shape.enumeration("OR", "AND");
  static final Shape<String> RETURN_VALUES =
      Shape.enumeration("ALL_NEW", "UPDATED_OLD", "ALL_OLD", "NONE", "UPDATED_NEW");
  public static final Shape<String> RETURN_CONSUMED_CAPACITY =
      Shape.enumeration("INDEXES", "TOTAL", "NONE");
  static final Shape<String> RETURN_ITEM_COLLECTION_METRICS = Shape.enumeration("SIZE", "NONE");
  public static final Shape<String> RETURN_VALUES_ON_CONDITION_CHECK_FAILURE =
      Shape.enumeration("ALL_OLD", "NONE");
  static final Shape<String> COMPARISON_OPERATOR =
      Shape.enumeration(
          "IN",
          "NULL",
          "BETWEEN",
          "LT",
          "NOT_CONTAINS",
          "EQ",
          "GT",
          "NOT_NULL",
          "NE",
          "LE",
          "BEGINS_WITH",
          "GE",
          "CONTAINS");
  static final Shape<String> SELECT =
      Shape.enumeration(
          "SPECIFIC_ATTRIBUTES", "COUNT", "ALL_ATTRIBUTES", "ALL_PROJECTED_ATTRIBUTES");

  private ItemShapes() {}

  /// An entry of `Expected`.
  static final class Expected {
    private static final Structure.Builder INPUT = Structure.of("ExpectedAttributeValue");
    static final Member<AttributeValue> VALUE = INPUT.optional("Value", ItemShapes.VALUE);
    static final Member<Boolean> EXISTS = INPUT.optional("Exists", Shape.bool());
    static final Member<String> COMPARISON_OPERATOR =
        INPUT.optional("ComparisonOperator", ItemShapes.COMPARISON_OPERATOR);
    static final Member<List<AttributeValue>> ATTRIBUTE_VALUE_LIST =
        INPUT.optional("AttributeValueList", Shape.list(ItemShapes.VALUE));
    static final Shape<SequencedMap<String, Members>> MAP =
        Shape.map(ATTRIBUTE_NAME, INPUT.build());

    private Expected() {}
  }

  /// An entry of `KeyConditions`, `QueryFilter` or `ScanFilter`.
  static final class Filter {
    private static final Structure.Builder INPUT = Structure.of("Condition");
    static final Member<List<AttributeValue>> ATTRIBUTE_VALUE_LIST =
        INPUT.optional("AttributeValueList", Shape.list(ItemShapes.VALUE));
    static final Member<String> COMPARISON_OPERATOR =
        INPUT.required("ComparisonOperator", ItemShapes.COMPARISON_OPERATOR);
    static final Shape<SequencedMap<String, Members>> MAP =
        Shape.map(ATTRIBUTE_NAME, INPUT.build());

    private Filter() {}
  }

  /// An entry of `AttributeUpdates`.
  static final class AttributeUpdate {
    private static final Structure.Builder INPUT = Structure.of("AttributeValueUpdate");
    static final Member<AttributeValue> VALUE = INPUT.optional("Value", ItemShapes.VALUE);
    static final Member<String> ACTION =
        INPUT.optional("Action", Shape.enumeration("ADD", "DELETE", "PUT"));
    static final Shape<SequencedMap<String, Members>> MAP =
        Shape.map(ATTRIBUTE_NAME, INPUT.build());

    private AttributeUpdate() {}
  }
}
