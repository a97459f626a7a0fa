package dev.evenkeel.service.globaltable;

import dev.evenkeel.data.model.ApiException;
import dev.evenkeel.data.model.Feature;
import dev.evenkeel.service.globaltable.peer.PairedRegion;
import dev.evenkeel.service.globaltable.peer.PeerClient;
import dev.evenkeel.service.globaltable.peer.PeerMessage;
import java.io.IOException;
import java.util.List;

/// Admits a peer's request only if each region has witnessed the other's current history. Methods
/// block.
record HistoryGate(RegionContext region, Fencing fencing) {
  /// Serves [PeerMessage.Identify].
  PeerMessage identify(List<Long> witnessed) {
    requireVersion();
    region.history().compare(witnessed, fencing::fenceAll);
    return new PeerMessage.Identified(region.history().runs());
  }

  /// Returns false if the sender must identify this region first.
  ///
  /// @throws ApiException unless the sending process belongs to the cluster at the peer's URL
  boolean admits(PairedRegion sender, PeerMessage.Stamped request) throws InterruptedException {
    requireVersion();
    if (!witnessed(sender).contains(request.run()) && !callBack(sender).contains(request.run())) {
      throw ApiException.validation(
          region.self().region()
              + " rejects this cluster as a clone of "
              + sender.address()
              + "; to make its tables regional, run 'evenkeel replicas remove-lost' on the clone");
    }
    return region.history().isWitnessedBy(request.witnessed());
  }

  /// @throws ApiException if the peer is known to stamp its requests
  void checkUnstamped(PairedRegion sender) {
    if (!witnessed(sender).isEmpty()) {
      // A process also sends such requests for a moment after a finalization.
      throw ApiException.internal(PeerClient.olderCopy(sender.region()));
    }
  }

  private List<Long> witnessed(PairedRegion sender) {
    return region.client().histories().of(sender.regionId()).cached();
  }

  private List<Long> callBack(PairedRegion sender) throws InterruptedException {
    try {
      return region.client().identify(sender);
    } catch (IOException | ApiException e) {
      throw ApiException.internal(
          region.self().region()
              + " cannot call back to check that this cluster is not a clone: "
              + e.getMessage());
    }
  }

  /// Fails with the same kind of error as release 0.3.0, which cannot decode the request.
  private void requireVersion() {
    if (!region.version().allowsNow(Feature.REGION_HISTORY)) {
      throw ApiException.serialization(region.self().region() + " has cluster version 3");
    }
  }
}
