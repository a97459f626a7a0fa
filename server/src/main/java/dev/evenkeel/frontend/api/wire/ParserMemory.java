package dev.evenkeel.frontend.api.wire;

import dev.evenkeel.data.model.Limits;
import dev.evenkeel.platform.memory.MemoryPool;
import dev.evenkeel.platform.memory.MemoryPool.Reservation;
import tools.jackson.core.JsonParser;
import tools.jackson.core.ObjectReadContext;

/// Accompanies a parser, so that whatever builds objects from its tokens can reserve their memory.
final class ParserMemory extends ObjectReadContext.Base {
  /// An element of a list, a map or a set, without its characters.
  static final int ELEMENT_BYTES = 128;

  /// The parser's buffers, the string and its encoding exist together.
  private static final int BYTES_PER_PARSED_CHAR = 5;

  /// A member may be an expression or a statement, whose trees take this much.
  private static final int TREE_BYTES_PER_CHAR = 30;

  private final Reservation memory;

  ParserMemory(Reservation memory) {
    this.memory = memory;
  }

  static Reservation of(JsonParser parser) {
    return parser.objectReadContext() instanceof ParserMemory context
        ? context.memory
        : MemoryPool.UNLIMITED.open();
  }

  static long treeBytes(String member) {
    return (long) TREE_BYTES_PER_CHAR * Math.min(member.length(), Limits.STATEMENT_CHARS_MAX);
  }

  /// Returns what parsing the longest string takes for a moment, if that can be much.
  static long scratchBytes(byte[] body) {
    if (body.length <= Limits.SUBSTITUTION_BYTES_MAX / 2) {
      return 0;
    }
    int longest = 0;
    int start = -1;
    for (int at = 0; at < body.length; at += body[at] == '\\' ? 2 : 1) {
      if (body[at] == '"') {
        start = start < 0 ? at : -1;
      } else if (start >= 0) {
        longest = Math.max(longest, at - start);
      }
    }
    return (long) BYTES_PER_PARSED_CHAR * longest;
  }
}
