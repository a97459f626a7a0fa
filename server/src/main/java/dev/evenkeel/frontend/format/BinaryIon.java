package dev.evenkeel.frontend.format;

import com.amazon.ion.IonReader;
import com.amazon.ion.system.IonReaderBuilder;
import dev.evenkeel.data.model.ApiException;
import dev.evenkeel.data.text.BulkInputStream;
import dev.evenkeel.data.text.SizeLimits;
import dev.evenkeel.service.transfer.ItemFormats;
import java.io.BufferedInputStream;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.PushbackInputStream;
import java.util.Arrays;
import org.jspecify.annotations.Nullable;

/// Reads items from binary Ion. The library receives one top-level value at a time, so that memory
/// use is bounded. Errors name a record's number in place of a line.
final class BinaryIon {
  static final int MARKER_BYTES = 4;

  private static final byte[] MARKER = {(byte) 0xe0, 1, 0, (byte) 0xea};
  private static final IonReaderBuilder READERS =
      IonReaderBuilder.standard().withIncrementalReadingEnabled(true).immutable();

  /// The limit for one value, and for all symbol tables between two version markers.
  private static final int BYTES_MAX = 4 << 20;

  // The first byte of a value has its type in the high half, and its length in the low half.
  private static final int PADDING_TYPE = 0;
  private static final int BOOLEAN_TYPE = 1;
  private static final int ANNOTATION_TYPE = 14;
  private static final int LENGTH_FOLLOWS = 14;
  private static final int NULL_LENGTH = 15;
  private static final int SORTED_STRUCT = 0xd1;
  private static final int MARKER_START = 0xe0;
  private static final int HEADER_BYTES_MAX = 9;

  private final InputStream object;
  private final Feed feed = new Feed();
  private long record = 1;
  private long symbolBytes;

  /// The library's input, which ends after each value until the next one is supplied.
  private static final class Feed extends BulkInputStream {
    private ByteArrayInputStream value = new ByteArrayInputStream(MARKER);

    @Override
    public int read(byte[] into, int offset, int length) {
      return value.read(into, offset, length);
    }
  }

  BinaryIon(InputStream object) {
    this.object = new BufferedInputStream(object);
  }

  static boolean isAtMarker(PushbackInputStream object) throws IOException {
    byte[] start = object.readNBytes(MARKER_BYTES);
    object.unread(start);
    return Arrays.equals(start, MARKER);
  }

  void read(ItemFormats.Sink sink) throws IOException {
    // The reader holds only memory, and closing it would report damage a second time.
    IonReader in = READERS.build(feed);
    try {
      for (int first = object.read(); first >= 0; first = object.read()) {
        ItemRecord item;
        try {
          supply(first);
          item = parse(in, first >> 4);
        } catch (ApiException e) {
          sink.reject(record++, String.valueOf(e.getMessage()));
          continue;
        }
        if (item != null) {
          item.sendTo(sink, record++);
        }
      }
    } catch (ItemFormats.MalformedException e) {
      sink.reject(record, e.getMessage() + "; the rest of the object was skipped");
    }
  }

  /// Passes the value that starts with the byte `first` to the library.
  private void supply(int first) throws IOException {
    ByteArrayOutputStream value = new ByteArrayOutputStream();
    value.write(first);
    long length = length(first, value);
    symbolBytes = first == MARKER_START ? 0 : symbolBytes;
    if (length > BYTES_MAX && first >> 4 == ANNOTATION_TYPE) {
      throw invalid("a symbol table or an annotated value exceeds 4 MB");
    }
    if (length > BYTES_MAX) {
      for (long left = length; left > 0; left -= BYTES_MAX) {
        take((int) Math.min(left, BYTES_MAX));
      }
      throw ApiException.validation(SizeLimits.TOO_LARGE);
    }
    value.writeBytes(take((int) length));
    feed.value = new ByteArrayInputStream(value.toByteArray());
  }

  private long length(int first, ByteArrayOutputStream header) throws IOException {
    int low = first & 0xf;
    if (first == MARKER_START) {
      return MARKER_BYTES - 1;
    }
    if (low == NULL_LENGTH || first >> 4 == BOOLEAN_TYPE) {
      return 0;
    }
    if (low != LENGTH_FOLLOWS && first != SORTED_STRUCT) {
      return low;
    }
    // Each byte has seven bits of the length. The highest bit marks the last byte.
    long length = 0;
    while (header.size() < HEADER_BYTES_MAX) {
      byte next = take(1)[0];
      header.write(next);
      length = (length << 7) | (next & 0x7f);
      if (next < 0) {
        return length;
      }
    }
    throw invalid("a length is out of range");
  }

  private byte[] take(int count) throws IOException {
    byte[] bytes = object.readNBytes(count);
    if (bytes.length < count) {
      throw invalid("the object ends inside a value");
    }
    return bytes;
  }

  /// Returns null for a version marker, a symbol table or padding.
  private @Nullable ItemRecord parse(IonReader in, int type) throws IOException {
    int bytes = feed.value.available();
    try {
      // A rejected item leaves the reader inside its value.
      while (in.getDepth() > 0) {
        in.stepOut();
      }
      if (in.next() != null) {
        return IonItem.read(in);
      }
    } catch (ApiException e) {
      throw e;
    } catch (RuntimeException e) {
      // For malformed data, the library throws more than its own exception.
      throw invalid(String.valueOf(e.getMessage()));
    }
    if (type != ANNOTATION_TYPE && type != PADDING_TYPE) {
      throw invalid("a value is incomplete");
    }
    symbolBytes += type == ANNOTATION_TYPE ? bytes : 0;
    if (symbolBytes > BYTES_MAX) {
      throw invalid("the symbol tables exceed 4 MB");
    }
    return null;
  }

  private static ItemFormats.MalformedException invalid(String problem) {
    return new ItemFormats.MalformedException("invalid Ion: " + problem);
  }
}
