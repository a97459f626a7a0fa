package dev.evenkeel.data.text;

import java.io.IOException;
import java.io.InputStream;

/// An input stream that needs to implement only the reading of many bytes.
public abstract class BulkInputStream extends InputStream {
  @Override
  public final int read() throws IOException {
    byte[] one = new byte[1];
    return read(one, 0, 1) < 0 ? -1 : Byte.toUnsignedInt(one[0]);
  }

  @Override
  public abstract int read(byte[] into, int offset, int length) throws IOException;
}
