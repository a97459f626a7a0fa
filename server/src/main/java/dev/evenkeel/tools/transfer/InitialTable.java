package dev.evenkeel.tools.transfer;

import static dev.evenkeel.tools.client.JsonText.object;

import dev.evenkeel.data.model.AttributeValue;
import dev.evenkeel.data.text.SyntaxException;
import dev.evenkeel.tools.client.ClientException;
import dev.evenkeel.tools.client.Responses;
import dev.evenkeel.tools.client.TableShape;
import dev.evenkeel.tools.transfer.InitialTables.Server;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/// One table of an `--init` directory.
///
/// A durable table has a tag until it is complete. After a bad file or a crash, the next start
/// therefore replaces the table instead of leaving it alone.
final class InitialTable {
  private static final String INCOMPLETE = "evenkeel:init-incomplete";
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
      if (isDurable && !makeRoom(server)) {
        return;
      }
      server.call("CreateTable", request(isDurable));
      Map<String, AttributeValue> table = awaitStable(server);
      for (Path items : itemFiles) {
        fill(items, TableShape.of(table), server, warnings);
      }
      @Nullable AttributeValue expiry = definition.expiry();
      if (expiry != null && Responses.isTrue(Responses.members(expiry).get("Enabled"))) {
        server.call(
            "UpdateTimeToLive", object("TableName", name(), TableDefinition.EXPIRY, expiry));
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

  private AttributeValue request(boolean isDurable) {
    Map<String, AttributeValue> request = new LinkedHashMap<>(definition.request());
    if (isDurable) {
      List<AttributeValue> tags = new ArrayList<>(Responses.elements(request.get("Tags")));
      tags.add(TAG);
      request.put("Tags", new AttributeValue.L(tags));
    }
    return AttributeValue.M.of(request);
  }

  /// Deletes the table if it is incomplete. Returns false if a complete table exists.
  private boolean makeRoom(Server server) throws ClientException, InterruptedException {
    Map<String, AttributeValue> table = describe(server);
    if (table.isEmpty()) {
      return true;
    }
    boolean isIncomplete =
        Responses.elements(
                server.call("ListTagsOfResource", object("ResourceArn", arn(table))).get("Tags"))
            .contains(TAG);
    if (!isIncomplete && !Responses.text(table.get("TableStatus")).equals("DELETING")) {
      return false;
    }
    if (!awaitStable(server).isEmpty()) {
      if (Responses.isTrue(table.get("DeletionProtectionEnabled"))) {
        server.call(
            "UpdateTable",
            object(
                "TableName", name(), "DeletionProtectionEnabled", new AttributeValue.Bool(false)));
      }
      server.call("DeleteTable", object("TableName", name()));
      awaitStable(server);
    }
    return true;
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

  private static void fill(Path items, TableShape table, Server server, Consumer<String> warnings)
      throws SyntaxException, InterruptedException {
    try {
      ItemFile opened = InitialTables.open(items);
      if (opened.beginning().isBlank()) {
        return;
      }
      try (ItemSource source = opened.items(table, InitialTables.DETECTED)) {
        StrictWriter writer = new StrictWriter(table, server);
        for (Entry entry = source.next(); entry != null; entry = source.next()) {
          writer.add(entry);
        }
        writer.flush();
        source.warnings().forEach(each -> warnings.accept(items + ": " + each));
      }
    } catch (SyntaxException e) {
      throw InitialTables.problem(items, e.reason());
    } catch (IOException e) {
      throw InitialTables.unreadable(items, e);
    }
  }
}
