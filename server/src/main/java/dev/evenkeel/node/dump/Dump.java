package dev.evenkeel.node.dump;

import dev.evenkeel.cluster.catalogue.Catalogue;
import dev.evenkeel.cluster.catalogue.DeletedTables;
import dev.evenkeel.cluster.catalogue.ReservedGroups;
import dev.evenkeel.cluster.catalogue.SystemPartition;
import dev.evenkeel.cluster.catalogue.SystemTable;
import dev.evenkeel.cluster.catalogue.SystemTableSnapshot;
import dev.evenkeel.cluster.catalogue.Tombstones;
import dev.evenkeel.cluster.catalogue.Transfer;
import dev.evenkeel.cluster.message.Transaction;
import dev.evenkeel.config.CommandException;
import dev.evenkeel.data.codec.BinaryItem;
import dev.evenkeel.data.codec.PartitionKeys;
import dev.evenkeel.data.codec.StoredKeys;
import dev.evenkeel.data.model.AttributeValue;
import dev.evenkeel.data.model.KeySchema;
import dev.evenkeel.data.model.Partition;
import dev.evenkeel.data.model.Table;
import dev.evenkeel.frontend.format.TextFormats;
import dev.evenkeel.node.directory.DataDirectory;
import dev.evenkeel.node.directory.StoreDirectory;
import dev.evenkeel.platform.file.DirectoryTrees;
import dev.evenkeel.platform.file.DurableFiles;
import dev.evenkeel.platform.task.Lifecycle;
import dev.evenkeel.replication.partition.OrphanedLocks;
import dev.evenkeel.service.transaction.LedgerOutcome;
import java.io.BufferedOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// Writes the tables in the directories of stopped nodes to files of DynamoDB JSON.
public final class Dump {
  /// Table names can be longer than file names.
  private static final int NAME_CHARS_MAX = 200;

  private final DumpedReplicas replicas;
  private final Path output;
  private final Consumer<String> report;
  private final TextFormats formats = new TextFormats();
  private boolean isComplete = true;

  private Dump(DumpedReplicas replicas, Path output, Consumer<String> report) {
    this.replicas = replicas;
    this.output = output;
    this.report = report;
  }

  /// @param report receives a line for each table and each problem
  /// @return false if a problem was reported
  public static boolean run(List<Path> directories, Path output, Consumer<String> report)
      throws IOException, CommandException {
    try (Lifecycle lifecycle = new Lifecycle()) {
      List<Path> homes = new ArrayList<>();
      for (Path directory : directories) {
        homes.addAll(homes(directory));
      }
      for (Path root : homes.stream().map(Dump::dataDirectory).distinct().toList()) {
        if (output.toFile().getCanonicalFile().toPath().startsWith(root)) {
          throw CommandException.usage("--output must be outside the data directory " + root);
        }
        DataDirectory.lockForReading(root, lifecycle);
      }
      if (!list(Files.createDirectories(output, DurableFiles.permissions(output, "rwx------")))
          .isEmpty()) {
        throw CommandException.failure(output + " is not empty; choose another --output");
      }
      Path copies = Files.createTempDirectory(output, ".stores");
      AutoCloseable deleteCopies = () -> DirectoryTrees.delete(copies);
      lifecycle.add(deleteCopies);
      Dump dump = new Dump(new DumpedReplicas(lifecycle), output, report);
      for (Path home : homes) {
        dump.add(home, Files.createTempDirectory(copies, ""));
      }
      dump.writeTables();
      return dump.isComplete;
    }
  }

  /// Returns the directory of a node, or those of a single process's zones.
  private static List<Path> homes(Path given) throws IOException, CommandException {
    if (!Files.isDirectory(given)) {
      throw CommandException.failure("directory not found: " + given);
    }
    Path directory = given.toRealPath();
    List<Path> homes =
        Files.exists(directory.resolve(StoreDirectory.NAME))
            ? List.of(directory)
            : list(directory).stream().filter(Dump::isZone).toList();
    if (homes.isEmpty()) {
      throw CommandException.failure(given + " holds no store; pass the data directory of a node");
    }
    return homes;
  }

  private static boolean isZone(Path path) {
    return String.valueOf(path.getFileName()).matches("zone-[a-c]");
  }

  private static Path dataDirectory(Path home) {
    return isZone(home) && DataDirectory.isNew(home)
        ? Objects.requireNonNull(home.getParent())
        : home;
  }

  private static List<Path> list(Path directory) throws IOException {
    try (Stream<Path> files = Files.list(directory)) {
      return files.sorted().toList();
    }
  }

  private void add(Path home, Path copy) throws CommandException {
    Function<IOException, String> reason =
        e ->
            String.valueOf(e.getMessage())
                .replace(copy.toString(), home.resolve(StoreDirectory.NAME).toString());
    try {
      replicas.add(
          home,
          copy,
          damage ->
              problem("recent writes of " + home + " may be missing: " + reason.apply(damage)));
    } catch (IOException e) {
      problem("cannot read " + home + ": " + reason.apply(e));
    }
  }

  private void problem(String text) {
    isComplete = false;
    report.accept("INCOMPLETE: " + text);
  }

  private void writeTables() throws IOException, CommandException {
    if (replicas.tables().isEmpty()) {
      throw CommandException.failure("no readable replica was found");
    }
    replicas.requireOneHistory();
    List<BinaryItem> catalogue = new ArrayList<>();
    Set<String> problems = new TreeSet<>();
    replicas.read(SystemPartition.ID, items(SystemPartition.ID), catalogue::add, problems);
    if (problems.isEmpty()) {
      SystemTableSnapshot system = new SystemTableSnapshot(catalogue);
      List<Table> tables = system.tables();
      reportAge(tables.stream().filter(table -> !table.isInternal()).map(Table::id));
      for (Table table : tables) {
        write(table);
      }
      writeUnlisted(system);
      return;
    }
    problem(
        "tables and indexes are named by their IDs, because the catalogue cannot be read: "
            + String.join("; ", problems));
    reportAge(replicas.tables().stream().filter(id -> !ReservedGroups.has(id)));
    for (long id : replicas.tables()) {
      if (!ReservedGroups.has(id)) {
        write(id, "id-" + id, "");
      }
    }
  }

  /// The catalogue's replica can be older than a table.
  private void writeUnlisted(SystemTable system) throws IOException {
    Catalogue catalogue = Catalogue.open(system);
    List<Long> deleted = new DeletedTables(system).all().stream().map(Table::id).toList();
    for (long id : replicas.tables()) {
      List<Long> groups =
          replicas.of(id).stream().map(each -> each.state().partition().group()).toList();
      if (!ReservedGroups.has(id)
          && catalogue.owner(id) == null
          && !deleted.contains(id)
          && !new Tombstones(system).among(groups).containsAll(groups)) {
        problem(
            "id-"
                + id
                + ": this table or index is newer than the catalogue, so its name is unknown");
        write(id, "id-" + id, "");
      }
    }
  }

  /// A node that was down or cut off has missed the writes since then.
  private void reportAge(Stream<Long> tables) {
    long micros =
        tables
            .flatMap(table -> replicas.of(table).stream())
            .mapToLong(replica -> replica.state().newestCommit())
            .max()
            .orElse(0);
    if (micros == 0) {
      report.accept("The time of the last change to these tables is unknown.");
    } else {
      Instant last = Instant.EPOCH.plus(micros, ChronoUnit.MICROS).truncatedTo(ChronoUnit.SECONDS);
      Duration age = Duration.between(last, Instant.now());
      report.accept(
          "The last change to these tables is from "
              + last
              + (age.isNegative()
                  ? ""
                  : ", " + age.toHours() + " h " + age.toMinutesPart() + " min ago")
              + ". Other nodes may have later ones.");
    }
  }

  private void write(Table table) throws IOException {
    if (table.status() == Table.Status.DELETING) {
      return;
    }
    String name = table.name();
    if (!table.servesClients()) {
      problem(name + ": the table was still being created");
    }
    KeySchema keys = table.schema().keys();
    write(
        table.id(),
        name.length() <= NAME_CHARS_MAX
            ? name
            : name.substring(0, NAME_CHARS_MAX) + "~" + table.id(),
        Stream.concat(Stream.of(keys.partition()), Stream.ofNullable(keys.sort()))
            .map(key -> key.name() + ":" + key.type())
            .collect(Collectors.joining(" ", ", key ", "")));
  }

  private void write(long table, String name, String keys) throws IOException {
    Set<String> problems = new TreeSet<>();
    for (DumpedReplicas.Replica replica : replicas.of(table)) {
      settleTransactions(replica, problems);
    }
    if (replicas.mayLackWrites(table)) {
      problems.add("some items may be missing or outdated, because a file is damaged");
    }
    Path part = output.resolve(name + ".part");
    Files.createFile(part, DurableFiles.permissions(part, DurableFiles.PRIVATE));
    long[] count = new long[1];
    try (OutputStream out = new BufferedOutputStream(Files.newOutputStream(part))) {
      replicas.read(
          table,
          items(table),
          item -> {
            out.write(formats.line(Transfer.Format.DYNAMODB_JSON, item));
            count[0]++;
          },
          problems);
    }
    Path file = output.resolve(name + (problems.isEmpty() ? ".jsonl" : "~incomplete.jsonl"));
    if (Files.exists(file)) {
      throw new IOException(
          "two tables have the file name "
              + file.getFileName()
              + "; use a file system that distinguishes upper and lower case");
    }
    DurableFiles.publish(part, file);
    report.accept(file + ": " + count[0] + (count[0] == 1 ? " item" : " items") + keys);
    problems.forEach(text -> problem(name + ": " + text));
  }

  private static StoredKeys.Range items(long table) {
    return PartitionKeys.items(Partition.whole(table));
  }

  /// Applies the prepared writes of the transactions that the ledger shows as committed.
  private void settleTransactions(DumpedReplicas.Replica replica, Set<String> problems) {
    Partition partition = replica.state().partition();
    Set<Transaction> committed = new HashSet<>();
    Set<String> ofLedger = new TreeSet<>();
    try {
      for (Transaction transaction : OrphanedLocks.transactions(replica.store(), partition)) {
        byte[] key =
            StoredKeys.item(
                ReservedGroups.LEDGER, new AttributeValue.S(transaction.ledgerKey()), null);
        replicas.read(
            ReservedGroups.LEDGER,
            new StoredKeys.Range(key, StoredKeys.successor(key)),
            entry -> {
              if (LedgerOutcome.isCommittedBy(Long.MAX_VALUE, transaction, entry)) {
                committed.add(transaction);
              }
            },
            ofLedger);
      }
      OrphanedLocks.resolve(replica.store(), partition, committed::contains);
    } catch (IOException _) {
      problems.add("open transactions may be missing, because a file is damaged");
    }
    ofLedger.forEach(text -> problems.add("the outcome of open transactions is unknown: " + text));
  }
}
