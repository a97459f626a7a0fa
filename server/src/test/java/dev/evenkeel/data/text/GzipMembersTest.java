package dev.evenkeel.data.text;

import static java.nio.charset.StandardCharsets.US_ASCII;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.EOFException;
import java.io.IOException;
import java.util.Arrays;
import java.util.List;
import java.util.Random;
import java.util.zip.CRC32;
import java.util.zip.GZIPOutputStream;
import java.util.zip.ZipException;
import org.junit.jupiter.api.Test;

class GzipMembersTest {
  @Test
  void membersFollowEachOtherAndMayBeEmpty() throws IOException {
    byte[] content = new byte[100_000];
    new Random(1).nextBytes(content);
    ByteArrayOutputStream file = new ByteArrayOutputStream();
    for (int from = 0; from < content.length; from += 1_000) {
      file.writeBytes(member(Arrays.copyOfRange(content, from, from + 1_000)));
      file.writeBytes(member(new byte[0]));
    }
    assertThat(inflated(file.toByteArray())).isEqualTo(content);
    file.writeBytes(new byte[] {0, 0, 0});
    assertThat(inflated(file.toByteArray())).as("padding").isEqualTo(content);
  }

  @Test
  void rejectsTooManyMembers() throws IOException {
    byte[] empty = member(new byte[0]);
    ByteArrayOutputStream file = new ByteArrayOutputStream();
    for (int i = 0; i < 1_000; i++) {
      file.writeBytes(empty);
    }
    assertThat(inflated(file.toByteArray())).isEmpty();
    file.writeBytes(empty);
    assertThatThrownBy(() -> inflated(file.toByteArray()))
        .isInstanceOf(IOException.class)
        .hasMessage("more than 1000 members");
  }

  @Test
  void aFileMayHaveManyMembersAndPadding() throws IOException {
    byte[] content = new byte[300_000];
    new Random(1).nextBytes(content);
    ByteArrayOutputStream file = new ByteArrayOutputStream();
    for (int from = 0; from < content.length; from += 100) {
      file.writeBytes(member(Arrays.copyOfRange(content, from, from + 100)));
    }
    file.writeBytes(new byte[100_000]);
    assertThat(inflatedFile(file.toByteArray())).isEqualTo(content);
  }

  @Test
  void noFlippedBitSilentlyChangesAFile() throws IOException {
    ByteArrayOutputStream file = new ByteArrayOutputStream();
    for (String part : List.of("one ", "two ", "three")) {
      file.writeBytes(member(part.getBytes(US_ASCII)));
    }
    int rejected = 0;
    for (int bit = 0; bit < 8 * file.size(); bit++) {
      byte[] damaged = file.toByteArray();
      damaged[bit / 8] ^= (byte) (1 << (bit % 8));
      try {
        assertThat(inflatedFile(damaged))
            .as("bit %d", bit)
            .asString(US_ASCII)
            .isEqualTo("one two three");
      } catch (ZipException | EOFException _) {
        rejected++;
      }
    }
    assertThat(rejected)
        .as("only fields such as the time are unchecked")
        .isGreaterThan(5 * file.size());
  }

  private static byte[] inflatedFile(byte[] file) throws IOException {
    try (GzipMembers members = GzipMembers.ofFile(new ByteArrayInputStream(file))) {
      return members.readAllBytes();
    }
  }

  /// Uses every optional header field.
  @Test
  void headersAreSkipped() throws IOException {
    byte[] plain = member("content".getBytes(US_ASCII));
    ByteArrayOutputStream file = new ByteArrayOutputStream();
    file.write(plain, 0, 10);
    file.writeBytes(new byte[] {3, 0, 9, 9, 9});
    file.writeBytes("name\0comment\0".getBytes(US_ASCII));
    byte[] header = file.toByteArray();
    header[3] = 2 | 4 | 8 | 16;
    CRC32 crc = new CRC32();
    crc.update(header);
    file.reset();
    file.writeBytes(header);
    file.write((int) crc.getValue());
    file.write((int) crc.getValue() >> 8);
    file.write(plain, 10, plain.length - 10);
    assertThat(inflated(file.toByteArray())).isEqualTo("content".getBytes(US_ASCII));
    byte[] damaged = file.toByteArray();
    damaged[4]++;
    assertThatThrownBy(() -> inflated(damaged)).isInstanceOf(IOException.class);
  }

  @Test
  void rejectsCorruptOrTruncatedInput() throws IOException {
    byte[] file = member("content of some length".getBytes(US_ASCII));
    for (int length = 0; length < file.length; length++) {
      byte[] cut = Arrays.copyOf(file, length);
      assertThatThrownBy(() -> inflated(cut)).as("%s", length).isInstanceOf(IOException.class);
    }
    byte[] damaged = file.clone();
    damaged[file.length - 6]++;
    assertThatThrownBy(() -> inflated(damaged)).isInstanceOf(IOException.class);
  }

  private static byte[] member(byte[] content) throws IOException {
    ByteArrayOutputStream file = new ByteArrayOutputStream();
    try (GZIPOutputStream gzip = new GZIPOutputStream(file)) {
      gzip.write(content);
    }
    return file.toByteArray();
  }

  private static byte[] inflated(byte[] file) throws IOException {
    try (GzipMembers members = GzipMembers.ofRequest(file)) {
      return members.readAllBytes();
    }
  }
}
