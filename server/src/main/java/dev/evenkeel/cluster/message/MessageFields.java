package dev.evenkeel.cluster.message;

import dev.evenkeel.data.model.AttributeValue.Bytes;
import dev.evenkeel.data.model.Partition;
import dev.evenkeel.engine.paxos.AcceptorRecord;
import dev.evenkeel.engine.paxos.Configuration;
import dev.evenkeel.engine.paxos.RecordFormat;
import dev.evenkeel.engine.rpc.MessageInput;
import dev.evenkeel.engine.rpc.MessageOutput;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/// The general-purpose fields of node messages: their numbers, methods that write them, and their
/// values in one decoded message. A family's codec reads any other fields itself.
final class MessageFields {
  static final int KIND = 1;
  static final int GROUP = 2;
  static final int BODY = 3;
  static final int CONFIGURATION = 4;
  static final int NODE = 5;
  static final int NUMBER = 6;
  static final int FLAG = 7;
  static final int TEXT = 8;
  static final int NEXT = 9;
  static final int TOTALS = 10;
  static final int CHECKSUM = 11;
  static final int TABLE = 13;
  static final int FROM = 14;
  static final int TO = 15;
  static final int ROUND = 16;
  static final int LEADERLESS = 17;
  static final int REPLICAS = 18;
  static final int TARGET = 22;

  static final byte[] NO_BYTES = {};

  long group;
  byte[] body = NO_BYTES;
  long node;
  long number;
  boolean flag;
  String text = "";
  byte[] next = NO_BYTES;
  byte[] totals = NO_BYTES;
  int checksum;
  byte[] from = NO_BYTES;
  long round;
  boolean leaderless;
  int replicas;
  long target;
  private byte[] to = NO_BYTES;
  private @Nullable Configuration configuration;

  /// 0 means that the table ID equals the group ID.
  private long table;

  static void kind(int kind, byte[] body, MessageOutput out) {
    out.varint(KIND, kind);
    out.bytes(BODY, body);
  }

  static void kind(int kind, long group, MessageOutput out) {
    out.varint(KIND, kind);
    out.fixed64(GROUP, group);
  }

  static void kind(int kind, String text, MessageOutput out) {
    out.varint(KIND, kind);
    out.text(TEXT, text);
  }

  /// Writes the configuration in its log record format, which includes the slot after which it
  /// takes effect.
  static void writeConfiguration(Configuration configuration, MessageOutput out) {
    out.bytes(CONFIGURATION, RecordFormat.encode(new AcceptorRecord.Based(0, configuration)));
  }

  /// Writes nothing if the partition is the whole table whose ID equals the group ID.
  static void writePartition(Partition partition, MessageOutput out) {
    if (!partition.isWhole()) {
      out.fixed64(TABLE, partition.table());
      out.bytes(FROM, partition.from().array());
      out.bytes(TO, partition.to().array());
    }
  }

  /// Reads all remaining fields.
  static MessageFields of(MessageInput in) throws IOException {
    MessageFields fields = new MessageFields();
    while (in.next()) {
      fields.read(in);
    }
    return fields;
  }

  /// Reads the current field, or skips it if it is unknown.
  void read(MessageInput in) throws IOException {
    switch (in.field()) {
      case GROUP -> group = in.fixed64();
      case BODY -> body = in.bytes();
      case CONFIGURATION -> configuration = configuration(in.view());
      case NODE -> node = in.fixed64();
      case NUMBER -> number = in.varint();
      case FLAG -> flag = in.flag();
      case TEXT -> text = in.text();
      case NEXT -> next = in.bytes();
      case TOTALS -> totals = in.bytes();
      case CHECKSUM -> checksum = in.fixed32();
      case TABLE -> table = in.fixed64();
      case FROM -> from = in.bytes();
      case TO -> to = in.bytes();
      case ROUND -> round = in.varint();
      case LEADERLESS -> leaderless = in.flag();
      case REPLICAS -> replicas = in.count();
      case TARGET -> target = in.fixed64();
      default -> {}
    }
  }

  private static Configuration configuration(ByteBuffer bytes) throws IOException {
    if (RecordFormat.decode(bytes) instanceof AcceptorRecord.Based(long _, var configuration)) {
      return configuration;
    }
    throw new IOException("message is missing its configuration");
  }

  Configuration configuration() throws IOException {
    if (configuration == null) {
      throw new IOException("message is missing its configuration");
    }
    return configuration;
  }

  Partition partition() {
    return table == 0
        ? Partition.whole(group)
        : new Partition(group, table, new Bytes(from), new Bytes(to));
  }

  /// @param parser throws [IllegalArgumentException] if the text is malformed
  <T> T parseText(Function<String, T> parser) throws IOException {
    try {
      return parser.apply(text);
    } catch (IllegalArgumentException e) {
      throw new IOException(e);
    }
  }

  static IOException unknownKind(int kind) {
    return new IOException("unknown node message kind " + kind);
  }
}
