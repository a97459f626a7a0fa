package dev.evenkeel.tools.transfer;

import static dev.evenkeel.tools.client.JsonText.object;

import dev.evenkeel.data.model.AttributeValue;
import dev.evenkeel.data.text.SyntaxException;
import dev.evenkeel.tools.client.ClientException;
import dev.evenkeel.tools.client.ItemHash;
import dev.evenkeel.tools.client.Responses;
import dev.evenkeel.tools.client.TableShape;
import dev.evenkeel.tools.template.Project;
import dev.evenkeel.tools.template.TableDefinition;
import dev.evenkeel.tools.transfer.InitialTables.Server;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// One table of `--init`.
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
  private final List<Seed> seeds;

  /// @param items those of all tables
  InitialTable(Project.Table table, List<Project.Items> items) {
    this.file = table.file();
    this.definition = table.definition();
    this.seeds =
        items.stream()
            .filter(each -> each.table().equals(table.definition().name()))
            .map(Seed::new)
            .toList();
  }

  private String name() {
    return definition.name();
  }

  /// Returns the outcome for the user; see [InitialTables#load].
  String load(Server server, boolean isDurable, Consumer<String> warnings)
      throws SyntaxException, InterruptedException {
    try {
      if (isDurable && !makeRoom(server, warnings)) {
        return "table " + name() + " already exists, and is left alone";
      }
      server.call("CreateTable", request(isDurable));
      Map<String, AttributeValue> table = awaitStable(server);
      long items;
      try {
        items = complete(TableShape.of(table), server, warnings);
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
      return summary(table, items);
    } catch (ClientException e) {
      throw ProjectFiles.problem(file, "table " + name() + ": " + e.reason());
    }
  }

  private String summary(Map<String, AttributeValue> table, long items) {
    List<String> parts = new ArrayList<>(List.of(items + (items == 1 ? " item" : " items")));
    Stream.of("LocalSecondaryIndexes", "GlobalSecondaryIndexes", "VectorIndexes")
        .flatMap(kind -> Responses.objects(table.get(kind)).stream())
        .forEach(index -> parts.add("index " + Responses.text(index.get("IndexName"))));
    if (table.containsKey("LatestStreamArn")) {
      parts.add("a stream");
    }
    if (definition.expiry() != null) {
      parts.add("TTL on " + expiryAttribute());
    }
    return "created table " + name() + ": " + String.join(", ", parts);
  }

  private String expiryAttribute() {
    return Responses.text(Responses.members(definition.expiry()).get("AttributeName"));
  }

  /// Returns the number of items.
  private long complete(TableShape table, Server server, Consumer<String> warnings)
      throws SyntaxException, ClientException, InterruptedException {
    StrictWriter writer = new StrictWriter(table, expiryAttribute(), server);
    for (Seed seed : seeds) {
      seed.read(table, writer::writeAll).forEach(warnings);
    }
    @Nullable AttributeValue expiry = definition.expiry();
    if (expiry != null) {
      server.call("UpdateTimeToLive", object("TableName", name(), TableDefinition.EXPIRY, expiry));
    }
    return writer.items();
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
    Map<String, AttributeValue> table = describe(name(), server);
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
    for (Seed seed : seeds) {
      seed.read(
          table,
          (source, _) -> {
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
    Map<String, AttributeValue> table = describe(name(), server);
    while (!table.isEmpty() && !Responses.text(table.get("TableStatus")).equals("ACTIVE")) {
      Thread.sleep(10);
      table = describe(name(), server);
    }
    return table;
  }

  /// Returns an empty map if the table does not exist.
  static Map<String, AttributeValue> describe(String name, Server server)
      throws ClientException, InterruptedException {
    try {
      return Responses.members(
          server.call("DescribeTable", object("TableName", name)).get("Table"));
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
}
