package dev.evenkeel.tools.transfer;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.evenkeel.data.model.AttributeValue;
import dev.evenkeel.data.text.SyntaxException;
import dev.evenkeel.platform.text.StrictText;
import dev.evenkeel.tools.client.JsonText;
import dev.evenkeel.tools.client.TableShape;
import dev.evenkeel.tools.template.Project;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.nio.charset.Charset;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.concurrent.atomic.AtomicLong;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/// Reads initial items as [Import] does. The options of `evenkeel import` come from a file with the
/// additional suffix `.options`.
record Seed(Project.Items items) {
  private static final Pattern OPTION = Pattern.compile("--([a-z-]+)(?:[=\\s]+(.+))?");

  interface Reader {
    /// @param warnings for anything that the reader changes or leaves out
    void read(ItemSource source, List<String> warnings)
        throws SyntaxException, IOException, InterruptedException;
  }

  /// Returns the warnings, each of which names the file.
  List<String> read(TableShape table, Reader reader) throws SyntaxException, InterruptedException {
    try {
      ReadingOptions options = options(items.file());
      ItemFile file =
          items.inline() == null ? open(items.file(), options) : inMemory(items.inline());
      if (file.beginning().isBlank()) {
        return List.of();
      }
      try (ItemSource source = file.items(table, options)) {
        List<String> warnings = new ArrayList<>(source.hints());
        reader.read(source, warnings);
        warnings.addAll(source.warnings());
        return warnings.stream().map(this::describe).toList();
      }
    } catch (SyntaxException e) {
      throw new SyntaxException(describe(e.reason()));
    } catch (IOException e) {
      throw new SyntaxException(describe(ProjectFiles.reason(e)));
    }
  }

  private String describe(String message) {
    return items.file()
        + ": "
        + (items.inline() == null
            ? message
            : "table " + items.table() + ", " + message.replaceAll("\\bline (?=\\d)", "item "))
        + whereOptionsBelong(message, items.file());
  }

  private static String whereOptionsBelong(String message, Path file) {
    return message.contains("--") ? "; options belong in the file " + optionsFile(file) : "";
  }

  static ItemFile open(Path file) throws SyntaxException {
    try {
      return open(file, options(file));
    } catch (SyntaxException e) {
      throw new SyntaxException(e.reason() + whereOptionsBelong(e.reason(), file));
    }
  }

  private static ItemFile open(Path file, ReadingOptions options) throws SyntaxException {
    try {
      return new ItemFile(() -> Files.newInputStream(file), options, new AtomicLong());
    } catch (IOException e) {
      throw new SyntaxException(ProjectFiles.reason(e));
    }
  }

  private static ItemFile inMemory(List<AttributeValue> items) throws IOException, SyntaxException {
    byte[] lines =
        items.stream().map(JsonText::text).collect(Collectors.joining("\n")).getBytes(UTF_8);
    return new ItemFile(
        () -> new ByteArrayInputStream(lines), ReadingOptions.DEFAULT, new AtomicLong());
  }

  private static Path optionsFile(Path file) {
    return Path.of(file + ".options");
  }

  private static ReadingOptions options(Path file) throws SyntaxException {
    ReadingOptions defaults = ReadingOptions.DEFAULT;
    if (!Files.exists(optionsFile(file))) {
      return defaults;
    }
    Charset encoding = defaults.encoding();
    ReadingOptions.@Nullable Decimal decimal = null;
    ReadingOptions.Format format = defaults.format();
    List<String> types = new ArrayList<>();
    List<String> noValue = new ArrayList<>();
    boolean skipsUnnamed = false;
    boolean allowsPartialScan = false;
    for (String option : optionsText(file).strip().split("\\s(?=--[a-z])", -1)) {
      Matcher parts = OPTION.matcher(option.strip());
      boolean hasValue = parts.matches() && parts.group(2) != null;
      String value = hasValue ? parts.group(2).replaceAll("^['\"]|['\"]$", "") : "";
      try {
        switch (hasValue ? parts.group(1) : option.strip()) {
          case "" -> {}
          case "encoding" -> encoding = ReadingOptions.encoding(value);
          case "decimal" ->
              decimal = ReadingOptions.Decimal.valueOf(value.toUpperCase(Locale.ROOT));
          case "format" -> format = ReadingOptions.Format.valueOf(value.toUpperCase(Locale.ROOT));
          case "types" -> types.add(value);
          case "no-value" -> noValue.add(value);
          case "--skip-unnamed" -> skipsUnnamed = true;
          case "--partial-scan" -> allowsPartialScan = true;
          default -> throw new IllegalArgumentException(option);
        }
      } catch (IllegalArgumentException _) {
        throw new SyntaxException(
            "invalid option '"
                + option.strip()
                + "'; use those that 'evenkeel import' has for reading a file");
      }
    }
    return new ReadingOptions(
        encoding,
        decimal,
        ReadingOptions.kinds(types),
        format,
        noValue,
        skipsUnnamed,
        allowsPartialScan);
  }

  private static String optionsText(Path file) throws SyntaxException {
    try {
      return StrictText.decode(optionsFile(file).toString(), Files.readAllBytes(optionsFile(file)));
    } catch (StrictText.InvalidException e) {
      throw new SyntaxException(String.valueOf(e.getMessage()));
    } catch (IOException e) {
      throw new SyntaxException(optionsFile(file) + ": " + ProjectFiles.reason(e));
    }
  }
}
