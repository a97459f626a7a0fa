package dev.evenkeel.engine.rpc;

import java.io.IOException;

/// The message type used in the transport tests.
///
/// @param padding the number of filler bytes after the number, for creating large messages
record Note(long number, int padding) {
  /// Each multiple of this number stands for a lane key.
  private static final long KEYED = 1_000_000_000_000L;

  /// Returns a note for a lane key, which may be [MessageCodec#BULK].
  static Note keyed(long key, int sequence, int padding) {
    return new Note(KEYED * (key - MessageCodec.BULK + 1) + sequence, padding);
  }

  long key() {
    return number < KEYED ? MessageCodec.CONTROL : number / KEYED - 1 + MessageCodec.BULK;
  }

  static Note of(long number) {
    return new Note(number, 0);
  }

  /// A codec that fails on negative numbers, so that tests can send undecodable messages.
  static final class Codec implements MessageCodec<Note> {
    @Override
    public long laneKey(Note note) {
      return note.key();
    }

    @Override
    public void encode(Note note, MessageOutput out) {
      out.signed(1, note.number);
      out.bytes(2, new byte[note.padding]);
    }

    @Override
    public Note decode(MessageInput in) throws IOException {
      long number = 0;
      int padding = 0;
      while (in.next()) {
        switch (in.field()) {
          case 1 -> number = in.signed();
          case 2 -> padding = in.view().remaining();
          default -> {}
        }
      }
      if (number < 0) {
        throw new IOException("a note of number " + number);
      }
      return new Note(number, padding);
    }
  }
}
