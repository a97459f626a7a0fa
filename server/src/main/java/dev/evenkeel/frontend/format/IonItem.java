package dev.evenkeel.frontend.format;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.amazon.ion.IonReader;
import com.amazon.ion.IonType;
import dev.evenkeel.data.codec.BinaryItem;
import dev.evenkeel.data.model.ApiException;
import dev.evenkeel.data.model.AttributeValue;
import dev.evenkeel.data.model.Limits;
import dev.evenkeel.data.text.SizeLimits;
import java.math.BigDecimal;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.SequencedMap;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// Converts one top-level value of text or binary Ion to an item.
final class IonItem {
  /// A little more than an item may have, so that the usual error is reported for most items.
  private static final int DEPTH_MAX = 40;

  /// Far more than a valid number has. Printing a huge number takes very long.
  private static final int NUMBER_BITS_MAX = 4_096;

  private final IonReader in;

  /// Counts values and the characters of names. With symbols, a small record can expand greatly.
  private long size;

  private IonItem(IonReader in) {
    this.in = in;
  }

  /// Reads the reader's current value.
  ///
  /// @throws ApiException if the value is not an item
  static ItemRecord read(IonReader in) {
    if (new IonItem(in).value(0) instanceof AttributeValue.M(var members)
        && members.get(ItemRecord.ITEM) instanceof AttributeValue.M(var attributes)) {
      Map<String, AttributeValue> others = new LinkedHashMap<>(members);
      others.remove(ItemRecord.ITEM);
      @Nullable ItemRecord record = ItemRecord.of(BinaryItem.of(attributes), others);
      if (record != null) {
        return record;
      }
    }
    throw ApiException.validation("expected a struct whose only field is Item");
  }

  private static AttributeValue number(BigDecimal number) {
    if (number.unscaledValue().bitLength() > NUMBER_BITS_MAX) {
      throw ApiException.validation("a number has more than 38 digits");
    }
    return AttributeValue.N.of(number.toString());
  }

  private List<AttributeValue> elements(int depth) {
    List<AttributeValue> elements = new ArrayList<>();
    while (in.next() != null) {
      elements.add(value(depth));
    }
    return elements;
  }

  private AttributeValue value(int depth) {
    if (++size > 2L * Limits.ITEM_BYTES_MAX) {
      throw ApiException.validation(SizeLimits.TOO_LARGE);
    }
    if (in.isNullValue()) {
      return AttributeValue.Null.INSTANCE;
    }
    return switch (in.getType()) {
      case STRING -> new AttributeValue.S(unicode(in.stringValue()));
      case DECIMAL -> number(in.bigDecimalValue());
      case INT -> number(new BigDecimal(in.bigIntegerValue()));
      case BLOB -> AttributeValue.B.of(in.newBytes());
      case BOOL -> new AttributeValue.Bool(in.booleanValue());
      case LIST, STRUCT -> container(depth + 1);
      default ->
          throw ApiException.validation(
              "DynamoDB has no type for an Ion " + in.getType().name().toLowerCase(Locale.ROOT));
    };
  }

  private AttributeValue container(int depth) {
    if (depth > DEPTH_MAX) {
      throw ApiException.validation("Nesting Levels have exceeded supported limits");
    }
    boolean isList = in.getType() == IonType.LIST;
    @Nullable String set =
        Stream.of(in.getTypeAnnotations())
            .filter(name -> name.startsWith(IonLines.SET))
            .findFirst()
            .orElse(null);
    in.stepIn();
    AttributeValue value =
        !isList
            ? struct(depth)
            : set == null ? new AttributeValue.L(elements(depth)) : set(set, elements(depth));
    in.stepOut();
    return value;
  }

  private AttributeValue struct(int depth) {
    SequencedMap<String, AttributeValue> members = new LinkedHashMap<>();
    while (in.next() != null) {
      String name = unicode(in.getFieldName());
      size += name.length();
      if (members.put(name, value(depth)) != null) {
        throw ApiException.validation("the field " + name + " occurs twice");
      }
    }
    return new AttributeValue.M(members);
  }

  private static AttributeValue set(String annotation, List<AttributeValue> elements) {
    if (elements.isEmpty()
        || elements.stream()
            .anyMatch(each -> !annotation.equals(IonLines.SET + each.type().name() + "S"))) {
      throw ApiException.validation(
          "a list with the annotation " + annotation + " must have elements, all of that type");
    }
    if (elements.stream()
            .map(each -> new AttributeValue.Bytes(BinaryItem.of(Map.of("v", each)).bytes()))
            .distinct()
            .count()
        < elements.size()) {
      throw ApiException.validation("a set contains duplicates");
    }
    return switch (elements.getFirst()) {
      case AttributeValue.S _ ->
          new AttributeValue.SS(
              elements.stream().map(each -> ((AttributeValue.S) each).value()).toList());
      case AttributeValue.N _ ->
          new AttributeValue.NS(
              elements.stream().map(each -> ((AttributeValue.N) each).value()).toList());
      case AttributeValue.B _ ->
          new AttributeValue.BS(
              elements.stream().map(each -> ((AttributeValue.B) each).value()).toList());
      default -> throw ApiException.validation("unknown annotation " + annotation);
    };
  }

  private static String unicode(String text) {
    if (!UTF_8.newEncoder().canEncode(text)) {
      throw ApiException.validation("a string contains half of a surrogate pair");
    }
    return text;
  }
}
