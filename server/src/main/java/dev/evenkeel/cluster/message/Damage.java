package dev.evenkeel.cluster.message;

import dev.evenkeel.data.codec.BinaryItem;
import dev.evenkeel.data.codec.WireReader;
import dev.evenkeel.data.codec.WireWriter;
import java.io.IOException;
import java.util.List;

/// An item that differs between two regions, although neither has a write to it in flight.
///
/// @param key the item's key attributes
public record Damage(Kind kind, BinaryItem key) {
  /// The state of the item in the peer region.
  public enum Kind {
    MISSING,
    /// The peer had an older version, which the pass has overwritten.
    OUTDATED,
    /// The peer has the same version with other attributes.
    DIFFERENT
  }

  /// Encoded by list index, so only append new values.
  private static final List<Kind> KINDS = List.of(Kind.MISSING, Kind.OUTDATED, Kind.DIFFERENT);

  public void write(WireWriter out) {
    out.oneOf(KINDS, kind).item(key);
  }

  public static Damage read(WireReader in) throws IOException {
    return new Damage(in.oneOf(KINDS), in.item());
  }
}
