package dev.evenkeel.formats;

import dev.evenkeel.cluster.catalogue.ItemFields;
import dev.evenkeel.data.codec.BinaryItem;
import dev.evenkeel.data.model.AttributeValue;
import dev.evenkeel.data.model.StreamSettings;
import dev.evenkeel.data.model.Table;
import dev.evenkeel.frontend.auth.KeySamples;
import dev.evenkeel.service.stream.SequenceNumber;
import dev.evenkeel.service.stream.ShardIterator;
import dev.evenkeel.service.stream.TableStream;
import java.io.IOException;
import java.util.List;
import java.util.Objects;

/// Decodes the opaque tokens that a client may receive from one release and send to another.
final class TokenSamples {
  private TokenSamples() {}

  /// A shard ID is derived from the table's catalogue entry and is never parsed.
  static Decoded shardId(String id, BinaryItem entry) {
    Table table =
        (Table)
            SystemRecordSamples.codec("cluster.catalogue.TableItem#CODEC", entry)
                .decoder()
                .apply(ItemFields.of(entry));
    StreamSettings stream = Objects.requireNonNull(table.derivedState().streams().current());
    return new Decoded(stream)
        .writesText(id, () -> new TableStream(table, stream).shardId(table.id()));
  }

  static Decoded token(String kind, String text) throws IOException {
    return switch (kind) {
      case "shard iterator" -> {
        ShardIterator iterator = (ShardIterator) Internals.call(ShardIterator.class, "parse", text);
        yield new Decoded(iterator).writesText(text, iterator::encode);
      }
      case "sequence number" -> {
        SequenceNumber number =
            (SequenceNumber) Internals.call(SequenceNumber.class, "parse", text);
        // The older format holds only a position.
        yield new Decoded(text.startsWith("1") ? number.position() : number)
            .writesText(text, number::text);
      }
      case "statement" -> {
        Class<?> type = Internals.type("frontend.api.statement.StatementToken");
        Object binding =
            Internals.call(type, "binding", "SELECT", List.of(AttributeValue.N.of(1)), 7L);
        Object token = Internals.call(type, "parse", text, binding);
        yield new Decoded(token)
            .writesText(text, () -> (String) Internals.call(token, "text", binding));
      }
      case "auto scaling page" ->
          new Decoded(
              Internals.call(Internals.type("frontend.api.scaling.Pagination"), "read", text));
      case "role session" -> KeySamples.roleSession(text);
      case "IAM access key" -> KeySamples.iamSecret(text);
      case "session" -> KeySamples.session(text);
      default -> throw Sample.unknown("the token " + kind);
    };
  }
}
