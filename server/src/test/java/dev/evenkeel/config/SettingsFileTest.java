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

/// Tests the spellings that a configuration file may use, and those that would be misread.
class SettingsFileTest {
  @TempDir private Path directory;

  @ParameterizedTest
  @ValueSource(strings = {"", "\uFEFF"})
  void utf8IsReadWithOrWithoutAByteOrderMark(String mark) throws Exception {
    Settings settings = read(mark + "port=8123\r\n# Größe\r\ndata-dir=/srv/Müller\r\n");
    assertThat(settings.port()).isEqualTo(8123);
    assertThat(settings.dataDirectory()).isEqualTo(Path.of("/srv/Müller"));
  }

  @ParameterizedTest
  @CsvSource({"UTF-16, 1", "UTF-16LE, 1", "UTF-16BE, 1", "windows-1252, 2"})
  void otherEncodingsAreRejected(String encoding, int line) {
    assertRejected(
        "port=1\ndata-dir=/srv/Müller".getBytes(Charset.forName(encoding)),
        ", line " + line + ": invalid UTF-8; convert it to UTF-8");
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
        "data-dir=/srv/a b \t",
        " data-dir=/srv/a\\ b",
        "data-dir=/srv/a\\u0020b",
        "data-dir=/srv/\\\n   a b",
        "data-dir=/srv/\\ \r\n   a b",
        "! remark\r# C:\\\r\rdata-dir=/srv/a b",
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
    assertThat(read("data-dir=\"/srv/a # b\"").dataDirectory()).isEqualTo(Path.of("/srv/a # b"));
    assertThat(read("data-dir=\\\"a\\\"").dataDirectory()).isEqualTo(Path.of("\"a\""));
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '`',
      value = {
        "data-dir=C:\\evenkeel\\data\\  | line 2: a backslash starts an escape sequence; write / in a path",
        "data-dir=\"D:\\\"              | line 2: a backslash starts",
        "data-dir=D:\\                  | line 2: a backslash starts",
        "data-dir=\\\\server\\share     | line 2: a backslash starts",
        "data-dir=data\\new             | line 2: a backslash starts",
        "data-dir=data\\users           | line 2: a backslash starts",
        "data-dir=C:\\\\evenkeel        | under WSL, use /mnt/c/evenkeel",
        "data-dir=C:/evenkeel           | under WSL, use /mnt/c/evenkeel",
        "data-dir=/srv/x # the data     | line 2: a comment must be on its own line",
        "region=\"eu\" # ours           | line 2: a comment must be on its own line",
        "data-dir=\u201C/srv/a\u201D    | line 2: the value has a curly quote",
        "data-dir=/srv/a\u00A0          | or an invisible character; remove it",
        ";in-memory=true                | line 2: this is not a setting; remove the line, or start it with #",
        "//in-memory=true               | line 2: this is not a setting",
        "port=8000 the port             | port in FILE, line 2: '8000 the port' is not a number",
        "port=                          | port in FILE, line 2: '' is not a number",
        "[server]                       | line 2: this is not a setting",
        "server=a                       | line 2: unknown setting 'server' (valid settings: port,",
        "data-dir=/srv/data\\           | and indent a line that continues another",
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
    return SettingsReader.read(Map.of("config", path.toString()), Map.of());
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
