package dev.evenkeel.tools.migrate;

import dev.evenkeel.data.model.AttributeValue;
import dev.evenkeel.tools.client.RawJson;
import dev.evenkeel.tools.client.Responses;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;

/// A change to one item. It is stored as: kind (1) ‖ time (8) ‖ length (4) ‖ JSON of the key ‖
/// length (4) ‖ JSON of the item.
///
/// @param millis when the source applied the change, in epoch milliseconds
/// @param item empty unless the kind is [Kind#PUT]
record Change(Kind kind, long millis, RawJson key, RawJson item) {
  static final RawJson NO_ITEM = new RawJson(new byte[0]);

  enum Kind {
    PUT('P'),
    DELETE('D'),
    /// The source's TTL deleted the item.
    EXPIRE('E'),
    /// The stream has no new images, so the item must be read from the source.
    FETCH('F');

    private final char code;

    Kind(char code) {
      this.code = code;
    }
  }

  /// @param streamRecord a record of `GetRecords`
  static Change of(RawJson streamRecord) throws IOException {
    Map<String, RawJson> record = streamRecord.members();
    Map<String, RawJson> body = RawJson.require(record, "dynamodb").members();
    RawJson item = body.getOrDefault("NewImage", NO_ITEM);
    Kind kind;
    if (Responses.text(RawJson.require(record, "eventName").parse()).equals("REMOVE")) {
      kind = record.containsKey("userIdentity") ? Kind.EXPIRE : Kind.DELETE;
    } else {
      kind = item.length() > 0 ? Kind.PUT : Kind.FETCH;
    }
    long millis =
        RawJson.optional(body, "ApproximateCreationDateTime") instanceof AttributeValue.N(var time)
            ? time.movePointRight(3).longValue()
            : System.currentTimeMillis();
    return new Change(kind, millis, RawJson.require(body, "Keys"), item);
  }

  static byte[] encode(List<Change> changes) throws IOException {
    ByteArrayOutputStream bytes = new ByteArrayOutputStream();
    DataOutputStream out = new DataOutputStream(bytes);
    for (Change change : changes) {
      out.writeByte(change.kind.code);
      out.writeLong(change.millis);
      for (RawJson json : List.of(change.key, change.item)) {
        out.writeInt(json.length());
        json.writeTo(out);
      }
    }
    return bytes.toByteArray();
  }

  static List<Change> decode(byte[] bytes) throws IOException {
    List<Change> changes = new ArrayList<>();
    DataInputStream in = new DataInputStream(new ByteArrayInputStream(bytes));
    while (in.available() > 0) {
      byte code = in.readByte();
      Kind kind =
          Arrays.stream(Kind.values()).filter(each -> each.code == code).findAny().orElseThrow();
      changes.add(new Change(kind, in.readLong(), readJson(in), readJson(in)));
    }
    return changes;
  }

  private static RawJson readJson(DataInputStream in) throws IOException {
    return new RawJson(in.readNBytes(in.readInt()));
  }
}
