package dev.evenkeel.tools.transfer;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.evenkeel.data.model.AttributeValue;
import dev.evenkeel.data.text.SyntaxException;
import dev.evenkeel.tools.client.JsonText;
import dev.evenkeel.tools.client.TableShape;
import dev.evenkeel.tools.template.Project;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.nio.charset.Charset;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.concurrent.atomic.AtomicLong;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// Reads initial items as [Import] does. The options of `evenkeel import` come from a file with the
/// additional suffix `.options`.
record Seed(Project.Items items) {
  private static final Pattern OPTION =
      Pattern.compile("--(decimal|encoding|format|types)[=\\s]+(.+)");
  private static final ReadingOptions DETECTED =
      new ReadingOptions(null, null, Map.of(), ReadingOptions.Format.AUTO);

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
        if (!file.encodingNote().isEmpty()) {
          warnings.add("not UTF-8" + file.encodingNote());
        }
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
        + (message.contains(" --")
            ? "; options belong in the file " + optionsFile(items.file())
            : "");
  }

  static ItemFile open(Path file) throws SyntaxException {
    return open(file, options(file));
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
    return new ItemFile(() -> new ByteArrayInputStream(lines), DETECTED, new AtomicLong());
  }

  private static Path optionsFile(Path file) {
    return Path.of(file + ".options");
  }

  private static ReadingOptions options(Path file) throws SyntaxException {
    if (!Files.exists(optionsFile(file))) {
      return DETECTED;
    }
    @Nullable Charset encoding = null;
    ReadingOptions.@Nullable Decimal decimal = null;
    ReadingOptions.Format format = DETECTED.format();
    Map<String, String> types = new LinkedHashMap<>();
    for (String option : open(optionsFile(file)).beginning().strip().split("\\s(?=--)", -1)) {
      Matcher parts = OPTION.matcher(option.strip());
      String value = parts.matches() ? parts.group(2).replaceAll("^['\"]|['\"]$", "") : "";
      try {
        switch (parts.matches() ? parts.group(1) : option) {
          case "" -> {}
          case "encoding" -> encoding = Charset.forName(value);
          case "decimal" ->
              decimal = ReadingOptions.Decimal.valueOf(value.toUpperCase(Locale.ROOT));
          case "format" -> format = ReadingOptions.Format.valueOf(value.toUpperCase(Locale.ROOT));
          case "types" ->
              Stream.of(value.split(",", -1))
                  .map(pair -> List.of(pair.split("=", 2)))
                  .forEach(pair -> types.put(pair.getFirst(), pair.getLast()));
          default -> throw new IllegalArgumentException(option);
        }
      } catch (IllegalArgumentException _) {
        throw new SyntaxException(
            "invalid option '"
                + option.strip()
                + "'; use --decimal, --encoding, --format or --types as in 'evenkeel import'");
      }
    }
    return new ReadingOptions(encoding, decimal, types, format);
  }
}
