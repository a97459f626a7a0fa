package dev.evenkeel.service.globaltable.peer;

import dev.evenkeel.cluster.catalogue.ItemFields;
import dev.evenkeel.data.model.AttributeValue;
import dev.evenkeel.platform.environment.PeerTransport;

/// A paired region.
///
/// @param address its secret is encrypted
/// @param keyId the key with which the region signs its requests
/// @param issuer the cluster secret from which that key and the encryption are derived
public record PairedRegion(PeerTransport.Address address, String keyId, String issuer) {
  public String region() {
    return address.region();
  }

  public String regionId() {
    return address.regionId();
  }

  AttributeValue encode() {
    return new ItemFields()
        .put("region", region())
        .put("id", regionId())
        .put("url", address.url())
        .put("authority", address.authority())
        .put("their key", address.keyId())
        .put("their secret", address.secret())
        .put("key", keyId)
        .put("issuer", issuer)
        .toValue();
  }

  static PairedRegion decode(AttributeValue value) {
    ItemFields item = ItemFields.of(value);
    return new PairedRegion(
        new PeerTransport.Address(
            item.text("region"),
            item.text("id"),
            item.text("url"),
            item.text("authority"),
            item.text("their key"),
            item.text("their secret")),
        item.text("key"),
        item.text("issuer"));
  }
}
