package dev.evenkeel.cluster.message;

import dev.evenkeel.data.codec.WireReader;
import dev.evenkeel.data.codec.WireWriter;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;

/// Encodes usage reports, grants and hot keys. The package documentation describes the format.
final class CapacityCodec {
  private static final int VERSION = 0x01;

  private static final int USAGE_BYTES = 56;

  private CapacityCodec() {}

  static byte[] usages(List<Usage> usages) {
    WireWriter out =
        new WireWriter(USAGE_BYTES * usages.size()).int8(VERSION).varint(usages.size());
    for (Usage usage : usages) {
      out.int64(usage.meter())
          .int64(usage.terms().rate())
          .int64(usage.terms().ceiling())
          .int64(usage.used())
          .int64(usage.demand())
          .int64(usage.debt())
          .int64(usage.ageSeconds());
    }
    return out.finish();
  }

  static List<Usage> usages(byte[] bytes) throws IOException {
    WireReader in = start(bytes);
    List<Usage> usages = new ArrayList<>();
    for (int left = in.count(); left > 0; left--) {
      usages.add(
          new Usage(
              in.int64(),
              new Usage.Terms(in.int64(), in.int64()),
              in.int64(),
              in.int64(),
              in.int64(),
              in.int64()));
    }
    in.end();
    return usages;
  }

  static byte[] grants(List<Grant> grants) {
    WireWriter out =
        new WireWriter(USAGE_BYTES * grants.size()).int8(VERSION).varint(grants.size());
    for (Grant grant : grants) {
      out.int64(grant.meter())
          .int64(Double.doubleToLongBits(grant.perSecond()))
          .int64(Double.doubleToLongBits(grant.fallbackRate()))
          .int64(grant.upfrontTokens());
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

  static byte[] keys(List<KeyUsage> keys) {
    WireWriter out = new WireWriter(USAGE_BYTES * keys.size()).int8(VERSION).varint(keys.size());
    keys.forEach(usage -> out.text(usage.key()).int64(usage.requests()).int64(usage.throttled()));
    return out.finish();
  }

  static List<KeyUsage> keys(byte[] bytes) throws IOException {
    WireReader in = start(bytes);
    List<KeyUsage> keys = new ArrayList<>();
    for (int left = in.count(); left > 0; left--) {
      keys.add(new KeyUsage(in.text(), in.int64(), in.int64()));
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
