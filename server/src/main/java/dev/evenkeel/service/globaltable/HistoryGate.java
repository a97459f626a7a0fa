package dev.evenkeel.service.globaltable;

import dev.evenkeel.data.model.ApiException;
import dev.evenkeel.service.globaltable.peer.PairedRegion;
import dev.evenkeel.service.globaltable.peer.PeerMessage;
import java.io.IOException;
import java.util.List;

/// Admits a peer's request only if each region has witnessed the other's current history. Methods
/// block.
record HistoryGate(RegionContext region) {
  /// Serves [PeerMessage.Identify].
  PeerMessage identify(PairedRegion sender, List<Long> witnessed) {
    if (region.history().isContradictedBy(sender.regionId(), witnessed)) {
      throw region.stopAsCopy();
    }
    return new PeerMessage.Identified(region.history().runs());
  }

  /// Returns false if the sender must identify this region first.
  ///
  /// @throws ApiException unless the sending process belongs to the cluster at the peer's URL
  boolean admits(PairedRegion sender, PeerMessage.Stamped request) throws InterruptedException {
    if (!witnessed(sender).contains(request.run()) && !callBack(sender).contains(request.run())) {
      throw ApiException.validation(
          region.self().region()
              + " rejects this cluster as a clone of "
              + sender.address()
              + "; to make its tables regional, run 'evenkeel replicas remove-lost' on the clone");
    }
    return region.history().isWitnessedBy(sender.regionId(), request.witnessed());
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
}
