package dev.evenkeel.message;

import dev.evenkeel.codec.WireReader;
import dev.evenkeel.codec.WireWriter;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;

/// Encodes usage reports, grants and hot keys. The package documentation describes the format.
final class CapacityCodec {
  private static final int VERSION = 0x01;

  private static final int USE_BYTES = 56;

  private CapacityCodec() {}

  static byte[] uses(List<Use> uses) {
    WireWriter out = new WireWriter(USE_BYTES * uses.size()).int8(VERSION).varint(uses.size());
    for (Use use : uses) {
      out.int64(use.meter())
          .int64(use.terms().rate())
          .int64(use.terms().ceiling())
          .int64(use.used())
          .int64(use.wanted())
          .int64(use.debt())
          .int64(use.ageSeconds());
    }
    return out.finish();
  }

  static List<Use> uses(byte[] bytes) throws IOException {
    WireReader in = start(bytes);
    List<Use> uses = new ArrayList<>();
    for (int left = in.count(); left > 0; left--) {
      uses.add(
          new Use(
              in.int64(),
              new Use.Terms(in.int64(), in.int64()),
              in.int64(),
              in.int64(),
              in.int64(),
              in.int64()));
    }
    in.end();
    return uses;
  }

  static byte[] grants(List<Grant> grants) {
    WireWriter out = new WireWriter(USE_BYTES * grants.size()).int8(VERSION).varint(grants.size());
    for (Grant grant : grants) {
      out.int64(grant.meter())
          .int64(Double.doubleToLongBits(grant.perSecond()))
          .int64(Double.doubleToLongBits(grant.lasting()))
          .int64(grant.atOnce());
    }
    return out.finish();
  }

  static List<Grant> grants(byte[] bytes) throws IOException {
    WireReader in = start(bytes);
    List<Grant> grants = new ArrayList<>();
    for (int left = in.count(); left > 0; left--) {
      grants.add(
          new Grant(
              in.int64(),
              Double.longBitsToDouble(in.int64()),
              Double.longBitsToDouble(in.int64()),
              in.int64()));
    }
    in.end();
    return grants;
  }

  static byte[] keys(List<KeyUse> keys) {
    WireWriter out = new WireWriter(USE_BYTES * keys.size()).int8(VERSION).varint(keys.size());
    keys.forEach(use -> out.text(use.key()).int64(use.requests()).int64(use.throttled()));
    return out.finish();
  }

  static List<KeyUse> keys(byte[] bytes) throws IOException {
    WireReader in = start(bytes);
    List<KeyUse> keys = new ArrayList<>();
    for (int left = in.count(); left > 0; left--) {
      keys.add(new KeyUse(in.text(), in.int64(), in.int64()));
    }
    in.end();
    return keys;
  }

  private static WireReader start(byte[] bytes) throws IOException {
    WireReader in = new WireReader(bytes);
    if (in.int8() != VERSION) {
      throw in.malformed("unknown capacity message version");
    }
    return in;
  }
}
