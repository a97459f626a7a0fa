package dev.evenkeel.engine.paxos;

import java.io.IOException;
import java.nio.ByteBuffer;

/// Binary encoding of acceptor records. Each record is self-contained: version, kind, and the
/// fields in the order declared in [AcceptorRecord]. See [FormatWriter] for the field encodings.
///
/// ```
/// | version 1 | kind 1 | fields |
/// 1 Promised   ballot
/// 2 Accepted   number slot · ballot · value · number chosen
/// 3 Based      number slot · configuration
/// ```
///
/// The write-ahead log adds the checksums. Thread-safe.
public final class RecordFormat {
  private static final byte PROMISED = 1;
  private static final byte ACCEPTED = 2;
  private static final byte BASED = 3;

  /// Maximum size of a record, excluding its value.
  private static final int SIZE_GUESS = 48;

  private RecordFormat() {}

  /// Exact for a command, which is therefore copied only once.
  private static int acceptedBytes(Entry entry, long chosen) {
    return entry.value() instanceof Value.Command(var bytes)
        ? FormatWriter.numberBytes(entry.slot())
            + FormatWriter.numberBytes(entry.ballot().round())
            + Long.BYTES
            + Byte.BYTES
            + FormatWriter.numberBytes(bytes.length)
            + bytes.length
            + FormatWriter.numberBytes(chosen)
        : SIZE_GUESS + entry.value().size();
  }

  public static byte[] encode(AcceptorRecord record) {
    return switch (record) {
      case AcceptorRecord.Promised(var ballot) ->
          new FormatWriter(PROMISED, SIZE_GUESS).ballot(ballot).toBytes();
      case AcceptorRecord.Accepted(var entry, var chosen) ->
          new FormatWriter(ACCEPTED, acceptedBytes(entry, chosen))
              .number(entry.slot())
              .ballot(entry.ballot())
              .value(entry.value())
              .number(chosen)
              .toBytes();
      case AcceptorRecord.Based(var slot, var configuration) ->
          new FormatWriter(BASED, SIZE_GUESS).number(slot).configuration(configuration).toBytes();
    };
  }

  /// Decodes one record from the buffer's remaining bytes without changing its position or limit.
  ///
  /// @throws IOException if the bytes are not exactly one record of a known version
  public static AcceptorRecord decode(ByteBuffer bytes) throws IOException {
    FormatReader in = new FormatReader(bytes);
    AcceptorRecord record =
        switch (in.kind()) {
          case PROMISED -> new AcceptorRecord.Promised(in.ballot());
          case ACCEPTED -> {
            Entry entry = new Entry(in.number(), in.ballot(), in.value());
            yield new AcceptorRecord.Accepted(entry, in.number());
          }
          case BASED -> new AcceptorRecord.Based(in.number(), in.configuration());
          default -> throw in.unknownKind();
        };
    return in.end(record);
  }

  /// Decodes one record from an entire array.
  public static AcceptorRecord decode(byte[] bytes) throws IOException {
    return decode(ByteBuffer.wrap(bytes));
  }
}
