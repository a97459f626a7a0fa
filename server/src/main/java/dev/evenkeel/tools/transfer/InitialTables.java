package dev.evenkeel.tools.transfer;

import dev.evenkeel.data.model.AttributeValue;
import dev.evenkeel.data.text.SyntaxException;
import dev.evenkeel.tools.client.ClientException;
import dev.evenkeel.tools.client.JsonText;
import java.io.IOException;
import java.io.Reader;
import java.nio.file.AccessDeniedException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Consumer;
import java.util.stream.Stream;

/// Creates and fills the tables of an `--init` directory.
public final class InitialTables {
  static final ReadingOptions DETECTED =
      new ReadingOptions(null, null, Map.of(), ReadingOptions.Format.AUTO);

  private static final int DEFINITION_CHARS_MAX = 1 << 20;
  private static final int TABLES_AT_ONCE = 16;

  /// Workbooks cannot be read, but the error tells the user how to save them.
  private static final List<String> ITEM_EXTENSIONS =
      List.of("jsonl", "ndjson", "csv", "tsv", "txt", "xlsx", "xls", "ods");

  /// Sends a request to the server. Blocks. Thread-safe.
  @FunctionalInterface
  public interface Server {
    Map<String, AttributeValue> call(String operation, AttributeValue request)
        throws ClientException, InterruptedException;
  }

  private InitialTables() {}

  /// Returns once all tables are active and filled.
  ///
  /// @param isDurable whether the server keeps its tables after a restart
  /// @param warnings receives input that was changed or left out; called on any thread
  /// @throws SyntaxException with a reason that names the file and, if possible, the line
  public static void load(
      Path directory, Server server, boolean isDurable, Consumer<String> warnings)
      throws SyntaxException, InterruptedException {
    List<InitialTable> tables = find(directory);
    if (tables.isEmpty()) {
      warnings.accept(directory + " has no .json file, so there are no initial tables");
    }
    try (ExecutorService threads =
        Executors.newFixedThreadPool(TABLES_AT_ONCE, Thread.ofVirtual().factory())) {
      List<Future<?>> loads = new ArrayList<>();
      for (InitialTable table : tables) {
        loads.add(
            threads.submit(() -> {
              table.load(server, isDurable, warnings);
              return table;
            }));
      }
      for (Future<?> load : loads) {
        load.get();
      }
    } catch (ExecutionException e) {
      if (e.getCause() instanceof SyntaxException error) {
        throw error;
      }
      throw new IllegalStateException(e.getCause());
    }
  }

  private static List<InitialTable> find(Path directory) throws SyntaxException {
    List<Path> files = list(directory);
    Map<String, InitialTable> byName = new LinkedHashMap<>();
    Map<String, InitialTable> byFileName = new HashMap<>();
    for (Path file : files) {
      if (extension(file).equals("json")) {
        InitialTable table = new InitialTable(file, definition(file));
        InitialTable other = byName.put(table.name(), table);
        if (other != null) {
          throw problem(file, "table " + table.name() + " is also defined in " + other.file());
        }
        byFileName.put(stem(file), table);
      }
    }
    for (Path file : files) {
      if (ITEM_EXTENSIONS.contains(extension(file))) {
        InitialTable table = byName.getOrDefault(stem(file), byFileName.get(stem(file)));
        if (table != null) {
          table.addItems(file);
        } else if (!extension(file).equals("txt")) {
          throw problem(file, "no .json file in this directory defines the table " + stem(file));
        }
      }
    }
    return List.copyOf(byName.values());
  }

  /// Leaves out hidden files and the lock files of spreadsheet programs.
  private static List<Path> list(Path directory) throws SyntaxException {
    if (!Files.isDirectory(directory)) {
      throw problem(directory, "no such directory");
    }
    try (Stream<Path> files = Files.list(directory)) {
      return files
          .filter(file -> !name(file).startsWith(".") && !name(file).startsWith("~$"))
          .filter(file -> !Files.isDirectory(file))
          .sorted()
          .toList();
    } catch (IOException e) {
      throw unreadable(directory, e);
    }
  }

  private static TableDefinition definition(Path file) throws SyntaxException {
    try (Reader reader = open(file).reader()) {
      StringBuilder text = new StringBuilder();
      char[] chunk = new char[8_192];
      for (int read = reader.read(chunk); read >= 0; read = reader.read(chunk)) {
        if (text.append(chunk, 0, read).length() > DEFINITION_CHARS_MAX) {
          throw new SyntaxException(
              "too large for a table definition; items belong in TABLE.jsonl or TABLE.csv");
        }
      }
      return TableDefinition.of(JsonText.parse(text.toString()));
    } catch (SyntaxException e) {
      throw problem(file, e.reason());
    } catch (IOException e) {
      throw unreadable(file, e);
    }
  }

  static ItemFile open(Path file) throws IOException, SyntaxException {
    return new ItemFile(() -> Files.newInputStream(file), DETECTED, new AtomicLong());
  }

  static SyntaxException problem(Path file, String reason) {
    return new SyntaxException(file + ": " + reason);
  }

  static SyntaxException unreadable(Path file, IOException cause) {
    return problem(
        file,
        cause instanceof AccessDeniedException ? "permission denied" : "cannot be read: " + cause);
  }

  private static String name(Path file) {
    return String.valueOf(file.getFileName());
  }

  private static String stem(Path file) {
    return name(file).substring(0, name(file).lastIndexOf('.'));
  }

  private static String extension(Path file) {
    int dot = name(file).lastIndexOf('.');
    return dot < 0 ? "" : name(file).substring(dot + 1).toLowerCase(Locale.ROOT);
  }
}
