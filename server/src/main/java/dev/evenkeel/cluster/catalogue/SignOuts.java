package dev.evenkeel.cluster.catalogue;

import dev.evenkeel.cluster.catalogue.SystemRecord.Codec;
import dev.evenkeel.data.model.AttributeValue.N;
import java.util.List;
import java.util.stream.Stream;

/// The console sessions of one access key that were ended early. A session is identified by its
/// expiry time, in seconds since the epoch. Stored under `sign-outs/<access key ID>`.
///
/// @param floor every session that expires at or before this time has ended
/// @param expiries the other sessions that have ended, in ascending order
public record SignOuts(long floor, List<Long> expiries) {
  public static final SignOuts NONE = new SignOuts(0, List.of());

  static final String PREFIX = "sign-outs/";
  static final Codec<SignOuts> CODEC =
      new Codec<>(
          value ->
              new ItemFields().put("floor", value.floor).putList("expiries", value.expiries, N::of),
          item -> new SignOuts(item.number("floor"), item.list("expiries", ItemFields::asNumber)));

  /// Beyond this number, the floor rises, which also ends the key's oldest open sessions.
  private static final int LISTED_MAX = 100;

  public boolean contains(long expiry) {
    return expiry <= floor || expiries.contains(expiry);
  }

  public SignOuts plus(long expiry) {
    if (contains(expiry)) {
      return this;
    }
    List<Long> all = Stream.concat(expiries.stream(), Stream.of(expiry)).sorted().toList();
    return all.size() > LISTED_MAX
        ? new SignOuts(all.getFirst(), all.subList(1, all.size()))
        : new SignOuts(floor, all);
  }

  /// Whether all of these sessions have expired anyway.
  boolean isObsolete(long nowSeconds) {
    return (expiries.isEmpty() ? floor : expiries.getLast()) < nowSeconds;
  }
}
