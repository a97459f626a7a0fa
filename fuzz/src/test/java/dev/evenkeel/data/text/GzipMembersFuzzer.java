package dev.evenkeel.data.text;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import com.code_intelligence.jazzer.junit.FuzzTest;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.util.List;
import java.util.stream.Stream;
import java.util.zip.GZIPInputStream;
import java.util.zip.GZIPOutputStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.provider.MethodSource;

@Tag("fuzz")
class GzipMembersFuzzer {
  static Stream<byte[]> seeds() throws IOException {
    ByteArrayOutputStream out = new ByteArrayOutputStream();
    for (String member : List.of("first ".repeat(20), "", "last")) {
      try (OutputStream gzip = new GZIPOutputStream(out)) {
        gzip.write(member.getBytes(UTF_8));
      }
    }
    return Stream.of(out.toByteArray());
  }

  @MethodSource("seeds")
  @FuzzTest
  void whatIsAcceptedEqualsTheResultOfTheJdk(byte[] data) throws IOException {
    byte[] inflated;
    try (InputStream file = GzipMembers.ofFile(new ByteArrayInputStream(data))) {
      inflated = file.readAllBytes();
    } catch (IOException _) {
      return;
    }
    try (InputStream jdk = new GZIPInputStream(new ByteArrayInputStream(data))) {
      assertThat(inflated).isEqualTo(jdk.readAllBytes());
    }
  }
}
