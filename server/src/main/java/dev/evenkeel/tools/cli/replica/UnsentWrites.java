package dev.evenkeel.tools.cli.replica;

import dev.evenkeel.data.model.AttributeValue;
import dev.evenkeel.platform.file.DurableDirectories;
import dev.evenkeel.platform.file.DurableFiles;
import dev.evenkeel.tools.client.ClientException;
import dev.evenkeel.tools.client.DynamoClient;
import dev.evenkeel.tools.client.Fields;
import dev.evenkeel.tools.client.JsonText;
import java.io.IOException;
import java.io.Writer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;

/// Saves the writes that only an outdated replica has, as DynamoDB JSON. Methods block.
record UnsentWrites(DynamoClient client, String table) {
  /// A file that replaces its target only once it is complete, and only if it has a line.
  private static final class Lines implements AutoCloseable {
    private final Path target;
    private final Path written;
    private final Writer out;
    private long count;

    Lines(Path target) throws IOException {
      this.target = target;
      this.written = Files.createTempFile(target.toAbsolutePath().getParent(), "unsent", ".new");
      this.out = Files.newBufferedWriter(written);
    }

    void add(String member, AttributeValue value) throws IOException {
      out.write(JsonText.text(JsonText.object(member, value)) + "\n");
      count++;
    }

    /// An earlier rejoin may have left the only copy of other writes under the same name.
    void publish() throws IOException {
      out.close();
      if (count > 0 && Files.exists(target) && Files.mismatch(written, target) >= 0) {
        throw new IOException(target + " exists with other writes; choose another --output");
      }
      if (count > 0) {
        DurableFiles.publish(written, target);
      }
    }

    @Override
    public void close() throws IOException {
      out.close();
      Files.deleteIfExists(written);
    }
  }

  /// @param lines what the operator must know about the files
  /// @param code lets `RejoinReplica` delete the writes
  record Saved(List<String> lines, String code) {}

  Saved save(Path directory) throws IOException, ClientException, InterruptedException {
    DurableDirectories.create(directory.toAbsolutePath());
    try (Lines items = new Lines(directory.resolve(table + ".jsonl"));
        Lines deletions = new Lines(directory.resolve(table + "~deleted.jsonl"))) {
      String token = "";
      Fields page;
      do {
        page =
            ReplicaCommand.callTyped(
                client, "ListUnsentWrites", "TableName", table, "NextToken", token);
        if (page.bool("replaced")) {
          return new Saved(List.of(table + ": an earlier run has saved the unsent writes"), "");
        }
        for (AttributeValue key : page.elements("items")) {
          items.add("Item", read(key));
        }
        for (AttributeValue key : page.elements("deletions")) {
          deletions.add("Key", key);
        }
        token = page.text("nextToken");
      } while (!token.isEmpty());
      items.publish();
      deletions.publish();
      return new Saved(
          List.of(describe(items, "item"), describe(deletions, "deletion")), page.text("code"));
    }
  }

  private AttributeValue read(AttributeValue key) throws ClientException, InterruptedException {
    AttributeValue.M request =
        JsonText.object("TableName", table, "Key", key, "ConsistentRead", true);
    return new Fields("GetItem", client.call("GetItem", request.values())).object("Item").json();
  }

  private String describe(Lines lines, String noun) {
    return table
        + ": "
        + lines.count
        + " unsent "
        + noun
        + (lines.count == 1 ? "" : "s")
        + (lines.count == 0 ? "" : ", saved in " + lines.target);
  }
}
