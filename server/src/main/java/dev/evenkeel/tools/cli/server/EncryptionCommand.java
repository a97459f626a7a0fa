package dev.evenkeel.tools.cli.server;

import dev.evenkeel.config.BackupSettings;
import dev.evenkeel.config.CommandException;
import dev.evenkeel.config.EncryptionSettings;
import dev.evenkeel.config.ExitCodes;
import dev.evenkeel.config.ServerSettings;
import dev.evenkeel.config.Settings;
import dev.evenkeel.platform.encryption.EncryptionKey;
import dev.evenkeel.platform.encryption.EncryptionKeys;
import dev.evenkeel.platform.encryption.KeyCensus;
import dev.evenkeel.platform.encryption.KeySource;
import dev.evenkeel.platform.file.DurableFiles;
import dev.evenkeel.platform.task.Lifecycle;
import dev.evenkeel.tools.cli.shell.CommandContext;
import dev.evenkeel.tools.cli.shell.SettingOptions;
import dev.evenkeel.tools.cli.shell.TextTable;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.Callable;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/// `evenkeel encryption`: manages the key file, and shows which keys the archive needs.
@Command(name = "encryption", description = "Manage the keys that encrypt the archive.")
public final class EncryptionCommand {
  private static final String DIRECT =
      "%nReads the archive directly. Run it with a node's --config and archive credentials.";

  private EncryptionCommand() {}

  public static CommandLine line(Launcher launcher, CommandContext context) {
    return new CommandLine(new EncryptionCommand())
        .addSubcommand(new NewKey(context))
        .addSubcommand(new Activate(context))
        .addSubcommand(new Status(launcher, context))
        .addSubcommand(new Retire(launcher, context));
  }

  /// Changes a key file, and keeps its owner and permissions.
  private abstract static class OnFile implements Callable<Integer> {
    final CommandContext context;

    @Parameters(index = "0", paramLabel = "FILE", description = "The key file.")
    Path file = Path.of("");

    OnFile(CommandContext context) {
      this.context = context;
    }

    /// Returns the message for the operator.
    abstract String change() throws IOException;

    @Override
    public Integer call() throws CommandException {
      try {
        context.out().println(change());
        return ExitCodes.OK;
      } catch (IOException e) {
        throw CommandException.failure(RecoverCommand.reason(e));
      }
    }

    void write(EncryptionKeys keys) throws IOException {
      boolean exists = Files.exists(file);
      if (!Files.isDirectory(file.toAbsolutePath().resolveSibling("."))) {
        throw new IOException("the directory of " + file + " does not exist");
      }
      DurableFiles.replace(
          exists ? file.toRealPath() : file.toAbsolutePath(),
          DurableFiles.PRIVATE,
          next -> {
            Files.write(next, keys.toFile());
            if (exists) {
              for (String name : List.of("posix:owner", "posix:group", "posix:permissions")) {
                Files.setAttribute(next, name, Files.getAttribute(file, name));
              }
            }
          });
    }
  }

  @Command(name = "new-key", description = "Add a random key to a key file, or create the file.")
  private static final class NewKey extends OnFile {
    @Option(
        names = "--activate",
        description = "Also activate the key. Do this only if no other process needs a copy first.")
    private boolean activates;

    NewKey(CommandContext context) {
      super(context);
    }

    @Override
    String change() throws IOException {
      EncryptionKey key = EncryptionKey.generate();
      EncryptionKeys keys =
          (Files.exists(file) ? new KeySource.File(file).load() : EncryptionKeys.NONE).plus(key);
      write(activates ? keys.activating(key) : keys);
      return activates
          ? "Added and activated key "
              + key.id()
              + ". Back up the file now: without it, the archive cannot be restored."
          : "Added key "
              + key.id()
              + ". Back up the file and give it to every node and router. Then run 'evenkeel encryption activate'.";
    }
  }

  @Command(
      name = "activate",
      description = "Make a key of a key file the one that encrypts new objects.")
  private static final class Activate extends OnFile {
    @Parameters(
        index = "1",
        arity = "0..1",
        paramLabel = "ID",
        description = "The key (default: the last in the file).")
    private @Nullable String id;

    Activate(CommandContext context) {
      super(context);
    }

    @Override
    String change() throws IOException {
      EncryptionKeys keys = new KeySource.File(file).load();
      @Nullable EncryptionKey key = id == null ? keys.all().getLast() : keys.find(id);
      if (key == null) {
        throw new IOException(file + " has no key " + id);
      }
      write(keys.activating(key));
      return "Activated key "
          + key.id()
          + ". Give the file to every node and router. When 'evenkeel status' shows it on every node, run 'evenkeel archive snapshot'.";
    }
  }

  private abstract static class OnArchive implements Callable<Integer> {
    final CommandContext context;
    private final Launcher launcher;

    @Mixin
    private SettingOptions options =
        new SettingOptions(
            List.of(
                ServerSettings.DATA_DIR,
                BackupSettings.ARCHIVE,
                BackupSettings.ARCHIVE_ENDPOINT,
                EncryptionSettings.ENCRYPTION_KEYS,
                EncryptionSettings.ENCRYPTION_KEYS_COMMAND));

    OnArchive(Launcher launcher, CommandContext context) {
      this.launcher = launcher;
      this.context = context;
    }

    abstract int run(KeyCensus archive, EncryptionKeys keys) throws IOException;

    @Override
    public Integer call() throws CommandException {
      Settings settings = options.read(context);
      try (Lifecycle lifecycle = new Lifecycle()) {
        return run(
            launcher.census(settings, lifecycle),
            settings.get(EncryptionSettings.ENCRYPTION_KEYS).load());
      } catch (IOException e) {
        throw CommandException.failure(RecoverCommand.reason(e));
      }
    }
  }

  @Command(
      name = "status",
      description = "Count the archive's objects by key.",
      footer = {DIRECT, "Exits with status 1 if the key file is missing a key of the archive."})
  private static final class Status extends OnArchive {
    private static final int PLACES_MAX = 3;

    Status(Launcher launcher, CommandContext context) {
      super(launcher, context);
    }

    @Override
    int run(KeyCensus archive, EncryptionKeys keys) throws IOException {
      SortedMap<String, SortedMap<String, Long>> counts = archive.count();
      Set<String> ids = new LinkedHashSet<>(keys.all().stream().map(EncryptionKey::id).toList());
      ids.addAll(counts.keySet());
      ids.add(KeyCensus.PLAIN);
      TextTable table = new TextTable(Integer.MAX_VALUE);
      table.add(List.of("KEY", "STATE", "OBJECTS", "FOUND IN"));
      int status = ExitCodes.OK;
      for (String id : ids) {
        SortedMap<String, Long> places = counts.getOrDefault(id, new TreeMap<>());
        String state = state(id, keys, counts.get(id));
        status = state.equals("MISSING") ? ExitCodes.FAILURE : status;
        table.add(
            List.of(
                id,
                state,
                Long.toString(places.values().stream().mapToLong(Long::longValue).sum()),
                places.keySet().stream().limit(PLACES_MAX).collect(Collectors.joining(", "))
                    + (places.size() > PLACES_MAX
                        ? " and " + (places.size() - PLACES_MAX) + " more"
                        : "")));
      }
      table.lines().forEach(context.out()::println);
      return status;
    }

    /// @param places null if the archive has never used the key, or the key is retired
    private static String state(
        String id, EncryptionKeys keys, @Nullable Map<String, Long> places) {
      if (id.equals(KeyCensus.PLAIN) || id.equals(KeyCensus.DAMAGED)) {
        return "";
      }
      if (keys.find(id) == null) {
        return "MISSING";
      }
      if (keys.isActive(id)) {
        return "active";
      }
      return places == null ? "unused" : places.isEmpty() ? "ready to retire" : "needed";
    }
  }

  @Command(
      name = "retire",
      description = "Release a key that no object uses, so that it can leave the key file.",
      footer = DIRECT)
  private static final class Retire extends OnArchive {
    @Parameters(paramLabel = "ID", description = "The key.")
    private String id = "";

    Retire(Launcher launcher, CommandContext context) {
      super(launcher, context);
    }

    @Override
    int run(KeyCensus archive, EncryptionKeys keys) throws IOException {
      try {
        archive.retire(id, keys);
      } catch (IOException e) {
        throw new IOException("cannot retire key " + id + ": " + e.getMessage(), e);
      }
      context
          .out()
          .println(
              "The archive no longer needs key "
                  + id
                  + ", and you can delete its line. Older copies of the archive, of data directories and of master.key still need it.");
      return ExitCodes.OK;
    }
  }
}
