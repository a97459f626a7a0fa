package dev.evenkeel.config;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

import java.io.IOException;
import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/// Tests that configuration files are parsed in many spellings and encodings.
class SettingsFileTest {
  @TempDir private Path directory;

  @ParameterizedTest
  @ValueSource(strings = {"UTF-8", "UTF-16LE", "UTF-16BE"})
  void everyEncodingIsRead(String encoding) throws Exception {
    String text = "# Größe\r\nport=8123\r\ndata-dir=/srv/Müller\r\n";
    for (String mark : new String[] {"", "\uFEFF"}) {
      Settings settings = read((mark + text).getBytes(Charset.forName(encoding)));
      assertThat(settings.port()).isEqualTo(8123);
      assertThat(settings.dataDirectory()).isEqualTo(Path.of("/srv/Müller"));
    }
  }

  @Test
  void commentsMayBeInAnyEncoding() throws Exception {
    Charset windows = Charset.forName("windows-1252");
    assertThat(read("# Größe: 1 €\nport=8123".getBytes(windows)).port()).isEqualTo(8123);
    assertRejected(
        "port=1\ndata-dir=/srv/Müller".getBytes(windows),
        ", line 2: the file is not UTF-8, so non-ASCII characters are ambiguous; save it as UTF-8,"
            + " or write data-dir=/srv/M\\u00fcller");
    assertThat(read("data-dir=/srv/M\\u00fcller").dataDirectory())
        .isEqualTo(Path.of("/srv/Müller"));
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "data-dir=/srv/a b",
        "data_dir=/srv/a b",
        "DATA_DIR = /srv/a b",
        "dataDir: /srv/a b",
        "EVENKEEL_DATA_DIR=/srv/a b",
        "--data-dir /srv/a b",
        "data-dir=\"/srv/a b\"",
        "data-dir='/srv/a b'",
        "data-dir=\u201C/srv/a b\u201D",
        "data-dir=/srv/a b \t\u00A0",
        "\u00A0data-dir=/srv/a\\ b",
        "data-dir=/srv/a\\u0020b",
        "data-dir=/srv/\\\n   a b",
        "data-dir=/srv/\\ \r\n   a b",
        "! remark\r; remark\r// remark\r\rdata-dir=/srv/a b",
      })
  void everySpellingIsRead(String text) throws Exception {
    assertThat(read(text).dataDirectory()).isEqualTo(Path.of("/srv/a b"));
  }

  @Test
  void onlyConfigDirIsRelativeToTheFile() throws Exception {
    Settings settings = read("data-dir=${config-dir}/data\narchive=file:${config-dir}/archive");
    assertThat(settings.dataDirectory()).isEqualTo(directory.resolve("data"));
    assertThat(settings.archive())
        .isEqualTo(new ArchiveLocation.Directory(directory.resolve("archive")));
    assertThat(read("data-dir=data").dataDirectory()).isEqualTo(Path.of("data"));
  }

  @Test
  void supportsPropertiesEscapes() throws Exception {
    assertThat(read("bind=\\:\\:1").bind()).isEqualTo("::1");
    assertThat(read("data-dir=/srv/a\\\\b").dataDirectory()).isEqualTo(Path.of("/srv/a\\b"));
    assertThat(read("data-dir=/srv/C\\#\\ 1").dataDirectory()).isEqualTo(Path.of("/srv/C# 1"));
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '`',
      value = {
        "data-dir=C:\\evenkeel\\data\\  | under WSL, use /mnt/c/evenkeel/data/",
        "data-dir=\"D:\\\"              | under WSL, use /mnt/d/",
        "data-dir=C:\\\\evenkeel        | under WSL, use /mnt/c/evenkeel",
        "data-dir=C:/evenkeel           | under WSL, use /mnt/c/evenkeel",
        "data-dir=\\\\server\\share     | '\\\\server\\share' is not a valid path on this system",
        "data-dir=data\\new             | write data-dir=data/new",
        "data-dir=/srv/x # the data     | a comment must be on its own line; write data-dir=/srv/x",
        "region=\"eu\" # ours           | a comment must be on its own line; write region=\"eu\"",
        "port=8000 the port             | port in FILE, line 2: '8000 the port' is not a number",
        "port=                          | port in FILE, line 2: '' is not a number",
        "[server]                       | line 2: unknown setting '[server]' (valid settings: port,",
      })
  void rejectsMisleadingSyntaxWithLineNumber(String line, String message) {
    assertRejected(("\n" + line + "\nzones=1\n").getBytes(StandardCharsets.UTF_8), message);
  }

  @Test
  void twoSpellingsMustAgree() throws Exception {
    assertThat(read("port=1\nPORT=1").port()).isEqualTo(1);
    assertThat(read("port=1\nport=2").port()).isEqualTo(2);
    assertRejected(
        "port=1\n\nPORT=2".getBytes(StandardCharsets.UTF_8),
        ", line 3: PORT conflicts with port on line 1; remove one of them");
  }

  @Test
  void rejectsDirectoryAsConfigFile() {
    assertThatExceptionOfType(CommandException.class)
        .isThrownBy(() -> readAt(directory))
        .withMessageStartingWith("cannot read configuration file " + directory);
  }

  private Settings read(String text) throws IOException, CommandException {
    return read(text.getBytes(StandardCharsets.UTF_8));
  }

  private Settings read(byte[] content) throws IOException, CommandException {
    return readAt(Files.write(file(), content));
  }

  private static Settings readAt(Path path) throws CommandException {
    return SettingsReader.open(Map.of("config", path.toString()), Map.of()).read();
  }

  private Path file() {
    return directory.resolve("evenkeel.properties");
  }

  private void assertRejected(byte[] content, String message) {
    assertThatExceptionOfType(CommandException.class)
        .isThrownBy(() -> read(content))
        .withMessageContaining(message.replace("FILE", file().toString()))
        .withMessageContaining(file().toString())
        .satisfies(error -> assertThat(error.exitCode()).isEqualTo(ExitCodes.USAGE));
  }
}
