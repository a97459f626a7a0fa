package dev.evenkeel.frontend.api.wire;

import static java.nio.charset.StandardCharsets.US_ASCII;
import static java.nio.charset.StandardCharsets.UTF_8;

import dev.evenkeel.data.codec.BinaryItem;
import dev.evenkeel.data.codec.ItemReader;
import dev.evenkeel.data.codec.ItemWriter;
import dev.evenkeel.data.model.AttributeValue;
import java.util.Arrays;
import java.util.Base64;
import java.util.EnumMap;
import java.util.Map;
import java.util.Objects;
import org.jspecify.annotations.Nullable;
import tools.jackson.core.io.JsonStringEncoder;

/// Writes the items of one response as JSON, directly from their stored form. This dominates the
/// cost of returning a page, so it does little more than copy bytes.
///
/// ```
/// item  = {"name":value,…}     value = {"S":"text"} | {"N":"text"} | {"B":"Base64"}
///       | {"BOOL":bool} | {"NULL":true} | {"SS":[…]} | {"NS":[…]} | {"BS":[…]}
///       | {"L":[value,…]} | {"M":item}
/// ```
///
/// Items in a response usually have the same attributes, so the attribute at each position is first
/// guessed from the previous item.
final class ItemJsonWriter {
  /// The number of attribute positions that have a guess, including those in nested maps.
  private static final int GUESSES_MAX = 32;

  private static final Map<ValueHead, byte[]> HEADS = new EnumMap<>(ValueHead.class);

  static {
    for (ValueHead head : ValueHead.values()) {
      HEADS.put(head, head.json().getBytes(US_ASCII));
    }
  }

  /// The attribute name of a temporary item that wraps a single value.
  private static final String ONLY = "value";

  private final ResponseBuffer out;
  private final @Nullable AttributeHead[] guesses = new @Nullable AttributeHead[GUESSES_MAX];

  /// The position of the next attribute.
  private int position;

  ItemJsonWriter(ResponseBuffer out) {
    this.out = out;
  }

  void write(BinaryItem item) {
    position = 0;
    map(item.reader());
  }

  void write(AttributeValue value) {
    ItemWriter writer = new ItemWriter();
    writer.name(ONLY).value(value);
    ItemReader reader = writer.finish().reader();
    reader.varint();
    reader.text();
    position = 0;
    value(reader);
  }

  /// Writes each attribute with a leading comma, then overwrites the first comma with the opening
  /// brace.
  private void map(ItemReader in) {
    int start = out.length();
    int count = in.varint();
    for (int left = count; left > 0; left--) {
      AttributeHead head = head(in);
      out.write(head.written());
      rest(head.value(), in);
    }
    if (count == 0) {
      out.write('{');
    } else {
      out.set(start, '{');
    }
    out.write('}');
  }

  private AttributeHead head(ItemReader in) {
    if (position == GUESSES_MAX) {
      return AttributeHead.next(in);
    }
    AttributeHead head = guesses[position];
    if (head == null || !head.skip(in)) {
      head = AttributeHead.next(in);
      guesses[position] = head;
    }
    position++;
    return head;
  }

  private void value(ItemReader in) {
    ValueHead head = ValueHead.next(in);
    out.write(Objects.requireNonNull(HEADS.get(head)));
    rest(head, in);
  }

  private void rest(ValueHead head, ItemReader in) {
    switch (head) {
      case S -> {
        utf8(in);
        out.write('"', '}');
      }
      case N -> {
        plain(in);
        out.write('"', '}');
      }
      case B -> {
        base64(in);
        out.write('"', '}');
      }
      case TRUE, FALSE, NULL -> {}
      case SS -> quoted(in, ItemJsonWriter::utf8);
      case NS -> quoted(in, ItemJsonWriter::plain);
      case BS -> quoted(in, ItemJsonWriter::base64);
      case L -> list(in);
      case M -> {
        in.enter();
        map(in);
        out.write('}');
      }
    }
  }

  /// Writes the element at the reader's position and advances past it.
  @FunctionalInterface
  private interface ElementWriter {
    void write(ItemJsonWriter text, ItemReader in);
  }

  private void quoted(ItemReader in, ElementWriter element) {
    in.enter();
    int count = in.varint();
    for (int i = 0; i < count; i++) {
      if (i > 0) {
        out.write(',');
      }
      out.write('"');
      element.write(this, in);
      out.write('"');
    }
    out.write(']', '}');
  }

  private void list(ItemReader in) {
    in.enter();
    int count = in.varint();
    for (int i = 0; i < count; i++) {
      if (i > 0) {
        out.write(',');
      }
      value(in);
    }
    out.write(']', '}');
  }

  private void utf8(ItemReader in) {
    int length = in.varint();
    if (!out.writePlain(in.array(), in.position(), length)) {
      String text = new String(in.array(), in.position(), length, UTF_8);
      out.write(JsonStringEncoder.getInstance().quoteAsUTF8(text));
    }
    in.skipBytes(length);
  }

  /// Copies a number's characters, which never need escaping.
  private void plain(ItemReader in) {
    int length = in.varint();
    out.write(in.array(), in.position(), length);
    in.skipBytes(length);
  }

  private void base64(ItemReader in) {
    int length = in.varint();
    int from = in.position();
    out.write(Base64.getEncoder().encode(Arrays.copyOfRange(in.array(), from, from + length)));
    in.skipBytes(length);
  }
}
