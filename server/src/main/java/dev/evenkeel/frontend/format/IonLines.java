package dev.evenkeel.frontend.format;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.amazon.ion.IonType;
import com.amazon.ion.IonWriter;
import com.amazon.ion.system.IonTextWriterBuilder;
import dev.evenkeel.data.codec.BinaryItem;
import dev.evenkeel.data.model.AttributeValue;
import dev.evenkeel.service.transfer.ItemFormats;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.math.BigDecimal;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.SequencedMap;

/// Writes items as lines of Ion text: `$ion_1_0 {Item:{Id:103.,Tags:$dynamodb_SS::["a"]}}`.
final class IonLines {
  static final String SET = "$dynamodb_";
  private static final IonTextWriterBuilder WRITERS =
      IonTextWriterBuilder.standard().withCharset(UTF_8).immutable();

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
}
