package dev.evenkeel.tools.transfer;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.evenkeel.data.model.AttributeValue;
import dev.evenkeel.data.text.SyntaxException;
import dev.evenkeel.kit.NewTable;
import dev.evenkeel.tools.client.JsonText;
import dev.evenkeel.tools.client.Responses;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import java.util.zip.GZIPOutputStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// Checks that the console reads files like the CLI, and within its limits.
class FileParserTest {
  private static final Path INPUTS = Path.of("src/test/resources/inputs");
  private static final String TABLE = NewTable.of("tab", "id:S").json();

  private static Map<String, AttributeValue> parse(byte[] file) throws SyntaxException {
    ByteArrayOutputStream request = new ByteArrayOutputStream();
    request.writeBytes(("{\"Format\":\"AUTO\",\"Table\":" + TABLE + "}\n").getBytes(UTF_8));
    request.writeBytes(file);
    return Responses.members(JsonText.parse(FileParser.parse(request.toByteArray())));
  }

  /// Returns the items and the number of rejected lines, or the reason for rejecting the file.
  private static Object inConsole(Path file) throws IOException {
    try {
      Map<String, AttributeValue> result = parse(Files.readAllBytes(file));
      return List.of(
          Responses.objects(result.get("items")).stream()
              .map(each -> each.get("item"))
              .collect(Collectors.toSet()),
          Responses.number(result.get("rejected")));
    } catch (SyntaxException e) {
      return e.reason();
    }
  }

  private static Object inCli(Path file) throws Exception {
    try (FakeTable table = new FakeTable()) {
      Import.Outcome outcome =
          new Import(
                  table.client(),
                  table.shape("id"),
                  Duration.ZERO,
                  new InterruptionTest.NoopListener())
              .run(file, ReadingOptions.DEFAULT, Import.Start.UNRECORDED, new TransferProgress());
      return List.of(Set.copyOf(table.items.values()), outcome.rejected());
    } catch (SyntaxException e) {
      return e.reason();
    }
  }

  @Test
  void everySampleFileGivesTheSameResultAsInTheCli(@TempDir Path directory) throws Exception {
    try (Stream<Path> files = Files.list(INPUTS)) {
      for (Path file : files.toList()) {
        Path copy = Files.copy(file, directory.resolve(file.getFileName()));
        assertThat(inConsole(file)).as("%s", file).isEqualTo(inCli(copy));
      }
    }
  }

  @Test
  void rejectsFilesThatWouldNeedTooMuchMemory() throws Exception {
    byte[] spaces = " ".repeat(16 << 20).getBytes(UTF_8);
    assertThatThrownBy(() -> parse(gzip(spaces))).hasMessageContaining("more than 15 MB");
    assertThatThrownBy(() -> parse(gzip(gzip(spaces)))).hasMessageContaining("compressed twice");
    assertThatThrownBy(() -> parse(("id\n" + "a\n".repeat(100_001)).getBytes(UTF_8)))
        .hasMessageContaining("more than 100,000 items");
    assertThatThrownBy(() ->
            parse(("id," + "n".repeat(10_000) + "\n" + "a,b\n".repeat(4_000)).getBytes(UTF_8)))
        .hasMessageContaining("32 MB");
    assertThat(
            Responses.number(
                parse(("id\n" + "a\n".repeat(100_000)).getBytes(UTF_8)).get("repeated")))
        .isEqualTo(99_999);
  }

  private static byte[] gzip(byte[] content) throws IOException {
    ByteArrayOutputStream compressed = new ByteArrayOutputStream();
    try (OutputStream out = new GZIPOutputStream(compressed)) {
      out.write(content);
    }
    return compressed.toByteArray();
  }
}
