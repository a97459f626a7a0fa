package dev.evenkeel.cluster.catalogue;

import dev.evenkeel.data.model.ApiException;

/// Decides whether the nodes have the memory for a larger catalogue. Never blocks.
public interface Room {
  Room UNLIMITED =
      new Room() {
        @Override
        public void requireForPartitions(long added) {}

        @Override
        public void requireForRecords(ApiException.Kind error) {}
      };

  /// @throws ApiException a LimitExceededException if the replicas would not fit
  void requireForPartitions(long added);

  /// @throws ApiException of the given kind if the records have reached their limit
  void requireForRecords(ApiException.Kind error);
}
