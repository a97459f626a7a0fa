package dev.evenkeel.frontend.api.wire;

import java.io.OutputStream;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;

/// The body of one response. It is written sequentially, then read and released one array at a
/// time.
///
/// ```
/// up to 128 KB    a single growing array
/// above           ├── 128 KB ──┼── 128 KB ──┼── 128 KB … last array partly filled ──┤
/// ```
///
/// A large response is therefore never copied in order to grow, and its memory is released
/// incrementally while it is compressed or sent. Not thread-safe.
public final class ResponseBuffer extends OutputStream {
  /// The size of every array except the last.
  private static final int ARRAY_BYTES = ResponseBufferPool.ARRAY_BYTES;

  private final ResponseBudget budget;

  /// Whether this buffer owns its arrays and may return them to the pool after sending.
  private final boolean reusable;

  /// All arrays except the last.
  private List<byte[]> full = List.of();

  /// The last array, and the number of bytes written to it.
  private byte[] bytes;

  private int length;

  /// @param bytes the expected size
  /// @param budget the budget to reserve from before each array after the first
  public ResponseBuffer(int bytes, ResponseBudget budget) {
    this.bytes = ResponseBufferPool.take(Math.min(bytes, ARRAY_BYTES));
    this.budget = budget;
    this.reusable = true;
  }

  private ResponseBuffer(byte[] bytes, int length) {
    this.bytes = bytes;
    this.length = length;
    this.budget = ResponseBudget.UNBOUNDED;
    this.reusable = false;
  }

  /// Wraps an existing body. The array may be of any size and may be shared with other readers.
  public static ResponseBuffer of(byte[] body, int length) {
    return new ResponseBuffer(body, length);
  }

  public int length() {
    return full.size() * ARRAY_BYTES + length;
  }

  /// Returns the number of arrays.
  public int arrays() {
    return full.size() + 1;
  }

  /// Returns an array that has not been released. Only the first [#lengthOf] bytes are valid.
  public byte[] array(int number) {
    return number < full.size() ? full.get(number) : bytes;
  }

  /// Returns the number of valid bytes in an array.
  public int lengthOf(int number) {
    return number < full.size() ? ARRAY_BYTES : length;
  }

  /// Returns the number of bytes allocated.
  public long allocatedBytes() {
    return (long) full.size() * ARRAY_BYTES + bytes.length;
  }

  /// Returns an array to the pool; it must not be accessed afterwards. Call at most once per array.
  /// Arrays that are never released are garbage collected.
  public void release(int number) {
    if (reusable) {
      ResponseBufferPool.release(array(number));
    }
  }

  /// Returns a copy of the whole body in one array.
  public byte[] copy() {
    byte[] all = new byte[length()];
    for (int i = 0; i < arrays(); i++) {
      System.arraycopy(array(i), 0, all, i * ARRAY_BYTES, lengthOf(i));
    }
    return all;
  }

  @Override
  public void write(int one) {
    if (length == bytes.length) {
      extend(1);
    }
    bytes[length++] = (byte) one;
  }

  void write(char one, char other) {
    write(one);
    write(other);
  }

  @Override
  public void write(byte[] from) {
    write(from, 0, from.length);
  }

  @Override
  public void write(byte[] from, int offset, int count) {
    int done = 0;
    while (count - done > bytes.length - length) {
      done += fill(from, offset + done, count - done);
    }
    System.arraycopy(from, offset + done, bytes, length, count - done);
    length += count - done;
  }

  /// Fills the last array and allocates space for more. Returns the number of bytes written.
  private int fill(byte[] from, int offset, int count) {
    int fits = Math.min(count, bytes.length - length);
    System.arraycopy(from, offset, bytes, length, fits);
    length += fits;
    extend(count - fits);
    return fits;
  }

  /// Writes the text if it needs no JSON escaping; otherwise writes nothing.
  ///
  /// @return whether the text was written
  boolean writePlain(byte[] utf8, int offset, int count) {
    int start = length();
    int done = 0;
    while (true) {
      int fits = Math.min(count - done, bytes.length - length);
      if (!Escapes.copyPlain(utf8, offset + done, fits, bytes, length)) {
        truncate(start);
        return false;
      }
      length += fits;
      done += fits;
      if (done == count) {
        return true;
      }
      extend(count - done);
    }
  }

  /// Overwrites a previously written byte.
  void set(int at, char one) {
    array(at / ARRAY_BYTES)[at % ARRAY_BYTES] = (byte) one;
  }

  /// Allocates space for at least one more byte, and for `count` bytes if the maximum array size
  /// allows.
  private void extend(int count) {
    if (bytes.length < ARRAY_BYTES) {
      int size = (int) Math.min(ARRAY_BYTES, Math.max(2L * bytes.length, (long) length + count));
      bytes = Arrays.copyOf(bytes, size);
      return;
    }
    budget.require(allocatedBytes() + ARRAY_BYTES);
    if (full.isEmpty()) {
      full = new ArrayList<>();
    }
    full.add(bytes);
    bytes = ResponseBufferPool.take(ARRAY_BYTES);
    length = 0;
  }

  private void truncate(int end) {
    while (end < full.size() * ARRAY_BYTES) {
      ResponseBufferPool.release(bytes);
      bytes = full.removeLast();
    }
    length = end - full.size() * ARRAY_BYTES;
  }
}
