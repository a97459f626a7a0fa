package dev.evenkeel.frontend.format;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import com.amazon.ion.IonReader;
import com.amazon.ion.IonWriter;
import com.amazon.ion.system.IonBinaryWriterBuilder;
import com.amazon.ion.system.IonReaderBuilder;
import dev.evenkeel.cluster.catalogue.Transfer.Format;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.util.Arrays;
import org.junit.jupiter.api.Test;

class BinaryIonTest {
  static final String EVERY_TYPE =
      new String(new TextFormats().line(Format.ION, TextFormatsTest.everyType()), UTF_8);

  /// Each part appends to the symbol table.
  static byte[] binary(String... parts) throws IOException {
    ByteArrayOutputStream bytes = new ByteArrayOutputStream();
    try (IonWriter out =
        IonBinaryWriterBuilder.standard().withLocalSymbolTableAppendEnabled().build(bytes)) {
      for (String part : parts) {
        try (IonReader in = IonReaderBuilder.standard().build(part)) {
          out.writeValues(in);
        }
        out.flush();
      }
    }
    return bytes.toByteArray();
  }

  @Test
  void binaryGivesTheSameItemsAsText() throws IOException {
    String large = "{Item:{id:1,other:\"" + "x".repeat(100_000) + "\"}}";
    ByteArrayOutputStream streams = new ByteArrayOutputStream();
    streams.writeBytes(binary(EVERY_TYPE, large));
    streams.writeBytes(binary(large, EVERY_TYPE));

    Parsed parsed = Parsed.of(Format.ION, streams.toByteArray());

    assertThat(parsed.errors()).isEmpty();
    assertThat(parsed.items())
        .hasSize(4)
        .isEqualTo(Parsed.of(Format.ION, EVERY_TYPE + large + large + EVERY_TYPE).items());
  }

  @Test
  void anInvalidRecordAffectsNoOther() throws IOException {
    String repeatedName = "{" + "n".repeat(10_000) + ":1},";
    Parsed parsed =
        Parsed.of(
            Format.ION,
            binary(
                "{Item:{a:[1e0,2]}} true",
                "{Item:{a:" + "9".repeat(2_000) + "}}",
                "{Item:{a:[" + repeatedName.repeat(90) + "]}}",
                "{Item:{a:\"" + "x".repeat(4 << 20) + "\"}}",
                EVERY_TYPE));

    assertThat(String.join("\n", parsed.errors()))
        .hasLineCount(5)
        .contains(
            "1: DynamoDB has no type",
            "2: expected a struct",
            "3: a number has",
            "4: the item is too large",
            "5: the item is too large");
    assertThat(parsed.items()).containsExactly(TextFormatsTest.everyType());
  }

  @Test
  void aTruncatedObjectIsReported() throws IOException {
    byte[] object = binary(EVERY_TYPE, EVERY_TYPE);
    Parsed parsed = Parsed.of(Format.ION, Arrays.copyOf(object, object.length - 1));

    assertThat(parsed.items()).hasSize(1);
    assertThat(parsed.errors())
        .singleElement()
        .asString()
        .startsWith("2: invalid Ion: the object ends");
  }

  @Test
  void anotherInputFormatNamesTheRightOne() throws IOException {
    assertThat(Parsed.of(Format.CSV, binary(EVERY_TYPE)).errors())
        .singleElement()
        .asString()
        .contains("the format ION");
  }
}
