package dev.evenkeel.frontend.format;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.amazon.ion.IonReader;
import com.amazon.ion.IonType;
import com.amazon.ion.IonWriter;
import com.amazon.ion.system.IonReaderBuilder;
import com.amazon.ion.system.IonTextWriterBuilder;
import dev.evenkeel.data.codec.BinaryItem;
import dev.evenkeel.data.model.ApiException;
import dev.evenkeel.data.model.AttributeValue;
import dev.evenkeel.service.transfer.ItemFormats;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.math.BigDecimal;
import java.nio.ByteBuffer;
import java.nio.charset.CharacterCodingException;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.SequencedMap;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// Items as lines of Ion text: `$ion_1_0 {Item:{Id:103.,Tags:$dynamodb_SS::["a"]}}`.
final class IonLines {
  private static final String SET = "$dynamodb_";
  private static final IonTextWriterBuilder WRITERS =
      IonTextWriterBuilder.standard().withCharset(UTF_8).immutable();
  private static final IonReaderBuilder READERS = IonReaderBuilder.standard().immutable();

  /// A little more than an item may have, so that the usual error is reported for most items.
  private static final int DEPTH_MAX = 40;

  private static final Pattern LONG_DIGITS =
      Pattern.compile("(?<![0-9a-fA-F_])[0-9a-fA-F_]{1000,}+");
  private static final int SHORTENED_DIGITS = 200;
  private static final int KEPT_DIGITS = 8;

  private IonLines() {}

  static byte[] line(BinaryItem item) {
    return line(AttributeValue.M.of(Map.of("Item", new AttributeValue.M(item.toMap()))));
  }

  static byte[] line(ItemFormats.Change change) {
    SequencedMap<String, AttributeValue> record = new LinkedHashMap<>();
    record.put("Keys", new AttributeValue.M(change.key().toMap()));
    record.put(
        "Metadata",
        AttributeValue.M.of(
            Map.of(
                "WriteTimestampMicros",
                new AttributeValue.N(BigDecimal.valueOf(change.micros())))));
    if (change.before() != null) {
      record.put("OldImage", new AttributeValue.M(change.before().toMap()));
    }
    if (change.after() != null) {
      record.put("NewImage", new AttributeValue.M(change.after().toMap()));
    }
    return line(AttributeValue.M.of(Map.of("Record", new AttributeValue.M(record))));
  }

  private static byte[] line(AttributeValue value) {
    StringBuilder line = new StringBuilder("$ion_1_0 ");
    try (IonWriter out = WRITERS.build(line)) {
      write(value, out);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
    return line.append('\n').toString().getBytes(UTF_8);
  }

  private static void write(AttributeValue value, IonWriter out) throws IOException {
    switch (value) {
      case AttributeValue.S(var text) -> out.writeString(text);
      case AttributeValue.N(var number) -> out.writeDecimal(number.stripTrailingZeros());
      case AttributeValue.B(var bytes) -> out.writeBlob(bytes.array());
      case AttributeValue.Bool(boolean isTrue) -> out.writeBool(isTrue);
      case AttributeValue.Null _ -> out.writeNull();
      case AttributeValue.SS(var all) ->
          writeSet(value, all.stream().map(AttributeValue.S::new).toList(), out);
      case AttributeValue.NS(var all) ->
          writeSet(value, all.stream().map(AttributeValue.N::new).toList(), out);
      case AttributeValue.BS(var all) ->
          writeSet(value, all.stream().map(AttributeValue.B::new).toList(), out);
      case AttributeValue.L(var elements) -> writeList(elements, out);
      case AttributeValue.M(var members) -> {
        out.stepIn(IonType.STRUCT);
        for (Map.Entry<String, AttributeValue> member : members.entrySet()) {
          out.setFieldName(member.getKey());
          write(member.getValue(), out);
        }
        out.stepOut();
      }
    }
  }

  private static void writeSet(
      AttributeValue set, List<? extends AttributeValue> elements, IonWriter out)
      throws IOException {
    out.setTypeAnnotations(SET + set.type().name());
    writeList(elements, out);
  }

  private static void writeList(List<? extends AttributeValue> elements, IonWriter out)
      throws IOException {
    out.stepIn(IonType.LIST);
    for (AttributeValue element : elements) {
      write(element, out);
    }
    out.stepOut();
  }

  /// See [RecordSplitter.Parser].
  static List<BinaryItem> parse(byte[] record) {
    String text;
    try {
      text = UTF_8.newDecoder().decode(ByteBuffer.wrap(record)).toString();
    } catch (CharacterCodingException _) {
      throw ApiException.validation(Utf8Text.INVALID);
    }
    // Parsing a huge number takes quadratic time. Shortened, it fails at once, while text and
    // Base64 stay valid.
    String shortened = LONG_DIGITS.matcher(text).replaceAll(run -> shorten(run.group()));
    if (shortened.length() < text.length()) {
      values(shortened);
    }
    List<BinaryItem> items = new ArrayList<>(1);
    for (AttributeValue value : values(text)) {
      if (!(value instanceof AttributeValue.M(var members)
          && members.size() == 1
          && members.get("Item") instanceof AttributeValue.M(var attributes))) {
        throw ApiException.validation("expected a struct whose only field is Item");
      }
      items.add(BinaryItem.of(attributes));
    }
    return items;
  }

  /// Returns digits that are too many for a number. Names stay valid and distinct, and Base64 keeps
  /// its padding.
  private static String shorten(String digits) {
    return digits.substring(0, KEPT_DIGITS)
        + "1".repeat(SHORTENED_DIGITS)
        + String.format(Locale.ROOT, "%012d", Integer.toUnsignedLong(digits.hashCode()))
        + digits.substring(digits.length() - KEPT_DIGITS - digits.length() % 4);
  }

  private static List<AttributeValue> values(String text) {
    try (IonReader in = READERS.build(text)) {
      return elements(in, 0);
    } catch (ApiException e) {
      throw e;
    } catch (IOException | RuntimeException e) {
      // For malformed text, the library throws more than its own exception.
      throw ApiException.validation("invalid Ion: " + e.getMessage());
    } catch (StackOverflowError _) {
      // The library skips unknown parts of a symbol table recursively.
      throw ApiException.validation("invalid Ion: a symbol table is nested too deeply");
    }
  }

  private static List<AttributeValue> elements(IonReader in, int depth) {
    List<AttributeValue> elements = new ArrayList<>();
    while (in.next() != null) {
      elements.add(value(in, depth));
    }
    return elements;
  }

  private static AttributeValue value(IonReader in, int depth) {
    if (in.isNullValue()) {
      return AttributeValue.Null.INSTANCE;
    }
    return switch (in.getType()) {
      case STRING -> new AttributeValue.S(unicode(in.stringValue()));
      case DECIMAL -> AttributeValue.N.of(in.bigDecimalValue().toString());
      case INT -> AttributeValue.N.of(in.bigIntegerValue().toString());
      case BLOB -> AttributeValue.B.of(in.newBytes());
      case BOOL -> new AttributeValue.Bool(in.booleanValue());
      case LIST, STRUCT -> container(in, depth + 1);
      default ->
          throw ApiException.validation(
              "DynamoDB has no type for an Ion " + in.getType().name().toLowerCase(Locale.ROOT));
    };
  }

  private static AttributeValue container(IonReader in, int depth) {
    if (depth > DEPTH_MAX) {
      throw ApiException.validation("Nesting Levels have exceeded supported limits");
    }
    boolean isList = in.getType() == IonType.LIST;
    @Nullable String set =
        Stream.of(in.getTypeAnnotations())
            .filter(name -> name.startsWith(SET))
            .findFirst()
            .orElse(null);
    in.stepIn();
    AttributeValue value =
        !isList
            ? struct(in, depth)
            : set == null
                ? new AttributeValue.L(elements(in, depth))
                : set(set, elements(in, depth));
    in.stepOut();
    return value;
  }

  private static AttributeValue struct(IonReader in, int depth) {
    SequencedMap<String, AttributeValue> members = new LinkedHashMap<>();
    while (in.next() != null) {
      String name = unicode(in.getFieldName());
      if (members.put(name, value(in, depth)) != null) {
        throw ApiException.validation("the field " + name + " occurs twice");
      }
    }
    return new AttributeValue.M(members);
  }

  private static AttributeValue set(String annotation, List<AttributeValue> elements) {
    if (elements.isEmpty()
        || elements.stream().anyMatch(each -> !annotation.equals(SET + each.type().name() + "S"))) {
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
