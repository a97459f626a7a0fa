package dev.evenkeel.platform.text;

import java.util.concurrent.atomic.AtomicLong;
import java.util.function.UnaryOperator;
import tools.jackson.core.JsonParser;
import tools.jackson.core.ObjectReadContext;
import tools.jackson.core.StreamReadConstraints;
import tools.jackson.core.json.JsonFactory;
import tools.jackson.core.json.JsonFactoryBuilder;

/// Creates JSON parsers that leave a bounded amount of memory behind. Thread-safe.
///
/// A Jackson factory keeps 6,000 member names of any length, and the largest buffers that its
/// parsers have needed. Without the table of names, Jackson decodes bytes through a `Reader`, which
/// is several times slower for long strings. The factory is therefore replaced whenever it has seen
/// a certain amount of text, which bounds everything that it can keep.
public final class JsonParsers {
  /// Parses the items in a server's output. Their attribute names are valid, however long they are
  /// and however often their hashes collide.
  public static final JsonParsers OF_ITEMS =
      new JsonParsers(options ->
          options
              .disable(JsonFactory.Feature.FAIL_ON_SYMBOL_HASH_OVERFLOW)
              .streamReadConstraints(
                  StreamReadConstraints.builder().maxNameLength(Integer.MAX_VALUE).build()));

  private static final int TEXT_PER_FACTORY = 512 << 10;

  private final UnaryOperator<JsonFactoryBuilder> options;
  private final AtomicLong seen = new AtomicLong();
  private volatile JsonFactory factory;

  public JsonParsers(UnaryOperator<JsonFactoryBuilder> options) {
    this.options = options;
    this.factory = options.apply(JsonFactory.builder()).build();
  }

  public JsonParser open(String text) {
    return factoryFor(text.length()).createParser(ObjectReadContext.empty(), text);
  }

  public JsonParser open(byte[] text) {
    return open(ObjectReadContext.empty(), text, 0, text.length);
  }

  public JsonParser open(ObjectReadContext context, byte[] text, int offset, int length) {
    return factoryFor(length).createParser(context, text, offset, length);
  }

  /// The text that reaches the limit still goes to the old factory, and is forgotten with it.
  private JsonFactory factoryFor(int length) {
    JsonFactory current = factory;
    if (seen.addAndGet(length) > TEXT_PER_FACTORY) {
      seen.set(0);
      factory = options.apply(JsonFactory.builder()).build();
    }
    return current;
  }
}
