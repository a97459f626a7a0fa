package dev.evenkeel.tools.transfer;

import static dev.evenkeel.tools.client.JsonText.object;

import dev.evenkeel.data.model.AttributeValue;
import dev.evenkeel.data.text.SyntaxException;
import dev.evenkeel.tools.client.ClientException;
import dev.evenkeel.tools.client.ItemHash;
import dev.evenkeel.tools.client.Responses;
import dev.evenkeel.tools.client.TableShape;
import dev.evenkeel.tools.transfer.InitialTables.Server;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/// One table of an `--init` directory.
///
/// A durable table that cannot be filled is deleted before any client has seen it. It has a tag
/// until it is complete, so that the start after a crash replaces it too. Clients may have used it
/// in between, so that requires the files to have every one of its items.
final class InitialTable {
  private static final String INCOMPLETE = "evenkeel:init-incomplete";
  private static final String PROTECTION = "DeletionProtectionEnabled";
  private static final AttributeValue TAG = object("Key", INCOMPLETE, "Value", "");

  private final Path file;
  private final TableDefinition definition;
  private final List<Path> itemFiles = new ArrayList<>();

  InitialTable(Path file, TableDefinition definition) {
    this.file = file;
    this.definition = definition;
  }

  String name() {
    return definition.name();
  }

  Path file() {
    return file;
  }

  void addItems(Path items) {
    itemFiles.add(items);
  }

  /// See [InitialTables#load].
  void load(Server server, boolean isDurable, Consumer<String> warnings)
      throws SyntaxException, InterruptedException {
    try {
      if (isDurable && !makeRoom(server, warnings)) {
        return;
      }
      server.call("CreateTable", request(isDurable));
      Map<String, AttributeValue> table = awaitStable(server);
      try {
        complete(TableShape.of(table), server, warnings);
      } catch (SyntaxException | ClientException e) {
        if (isDurable) {
          delete(server);
        }
        throw e;
      }
      if (isDurable) {
        server.call(
            "UntagResource",
            object(
                "ResourceArn", arn(table), "TagKeys", List.of(new AttributeValue.S(INCOMPLETE))));
      }
    } catch (ClientException e) {
      throw InitialTables.problem(file, e.reason());
    }
  }

  private void complete(TableShape table, Server server, Consumer<String> warnings)
      throws SyntaxException, ClientException, InterruptedException {
    for (Path items : itemFiles) {
      read(
          items,
          table,
          source -> {
            StrictWriter writer = new StrictWriter(table, server);
            for (Entry entry = source.next(); entry != null; entry = source.next()) {
              writer.add(entry);
            }
            writer.flush();
            source.warnings().forEach(each -> warnings.accept(items + ": " + each));
          });
    }
    @Nullable AttributeValue expiry = definition.expiry();
    if (expiry != null && Responses.isTrue(Responses.members(expiry).get("Enabled"))) {
      server.call("UpdateTimeToLive", object("TableName", name(), TableDefinition.EXPIRY, expiry));
    }
  }

  private AttributeValue request(boolean isDurable) {
    Map<String, AttributeValue> request = new LinkedHashMap<>(definition.request());
    if (isDurable) {
      List<AttributeValue> tags = new ArrayList<>(Responses.elements(request.get("Tags")));
      tags.add(TAG);
      request.put("Tags", new AttributeValue.L(tags));
    }
    return AttributeValue.M.of(request);
  }

  /// Deletes the table if it is incomplete and unused. Returns false if it stays.
  private boolean makeRoom(Server server, Consumer<String> warnings)
      throws SyntaxException, ClientException, InterruptedException {
    Map<String, AttributeValue> table = describe(server);
    if (table.isEmpty() || Responses.text(table.get("TableStatus")).equals("DELETING")) {
      return awaitStable(server).isEmpty();
    }
    if (!Responses.elements(
            server.call("ListTagsOfResource", object("ResourceArn", arn(table))).get("Tags"))
        .contains(TAG)) {
      return false;
    }
    if ((isProtected(table) && !isProtected(definition.request()))
        || hasOtherItems(TableShape.of(awaitStable(server)), server)) {
      warnings.accept(
          "table "
              + name()
              + " was never filled completely, and is left alone because it has been changed since; delete it to load it again, or remove its tag "
              + INCOMPLETE);
      return false;
    }
    delete(server);
    return true;
  }

  private static boolean isProtected(Map<String, AttributeValue> table) {
    return Responses.isTrue(table.get(PROTECTION));
  }

  /// Whether the table has an item that the files do not have.
  private boolean hasOtherItems(TableShape table, Server server)
      throws SyntaxException, ClientException, InterruptedException {
    Set<Long> known = new HashSet<>();
    for (Path items : itemFiles) {
      read(
          items,
          table,
          source -> {
            for (Entry entry = source.next(); entry != null; entry = source.next()) {
              Optional.ofNullable(entry.item()).map(ItemHash::of).ifPresent(known::add);
            }
          });
    }
    Map<String, AttributeValue> scan =
        new LinkedHashMap<>(object("TableName", name(), "ConsistentRead", true).values());
    while (true) {
      Map<String, AttributeValue> page = server.call("Scan", AttributeValue.M.of(scan));
      for (AttributeValue item : Responses.elements(page.get("Items"))) {
        if (!known.contains(ItemHash.of(Responses.item(item)))) {
          return true;
        }
      }
      @Nullable AttributeValue last = page.get("LastEvaluatedKey");
      if (last == null) {
        return false;
      }
      scan.put("ExclusiveStartKey", last);
    }
  }

  private void delete(Server server) throws ClientException, InterruptedException {
    if (isProtected(awaitStable(server))) {
      server.call("UpdateTable", object("TableName", name(), PROTECTION, false));
    }
    server.call("DeleteTable", object("TableName", name()));
    awaitStable(server);
  }

  /// Waits until the table is active or gone, and returns its description. The server delays each
  /// DescribeTable while the table is neither.
  private Map<String, AttributeValue> awaitStable(Server server)
      throws ClientException, InterruptedException {
    Map<String, AttributeValue> table = describe(server);
    while (!table.isEmpty() && !Responses.text(table.get("TableStatus")).equals("ACTIVE")) {
      Thread.sleep(10);
      table = describe(server);
    }
    return table;
  }

  /// Returns an empty map if the table does not exist.
  private Map<String, AttributeValue> describe(Server server)
      throws ClientException, InterruptedException {
    try {
      return Responses.members(
          server.call("DescribeTable", object("TableName", name())).get("Table"));
    } catch (ClientException e) {
      if (e.isNotFound()) {
        return Map.of();
      }
      throw e;
    }
  }

  private static String arn(Map<String, AttributeValue> table) {
    return Responses.text(table.get("TableArn"));
  }

  private interface Reader {
    void read(ItemSource source) throws SyntaxException, IOException, InterruptedException;
  }

  private static void read(Path items, TableShape table, Reader reader)
      throws SyntaxException, InterruptedException {
    try {
      ItemFile opened = InitialTables.open(items);
      if (opened.beginning().isBlank()) {
        return;
      }
      try (ItemSource source = opened.items(table, InitialTables.DETECTED)) {
        reader.read(source);
      }
    } catch (SyntaxException e) {
      throw InitialTables.problem(items, e.reason());
    } catch (IOException e) {
      throw InitialTables.unreadable(items, e);
    }
  }
}
