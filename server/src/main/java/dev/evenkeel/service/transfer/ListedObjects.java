package dev.evenkeel.service.transfer;

import dev.evenkeel.data.codec.WireReader;
import dev.evenkeel.data.codec.WireWriter;
import dev.evenkeel.platform.environment.Bucket;
import java.io.IOException;

/// Encodes an input object at the end of a record of a job's stored listing. The version comes
/// last, where release 0.6.0 neither writes nor reads it.
public final class ListedObjects {
  private ListedObjects() {}

  static byte[] finish(WireWriter out, Bucket.Entry object) {
    return out.text(object.key()).int64(object.bytes()).text(object.version()).finish();
  }

  public static Bucket.Entry read(WireReader in) throws IOException {
    return new Bucket.Entry(in.text(), in.int64(), in.hasMore() ? in.text() : "");
  }
}
