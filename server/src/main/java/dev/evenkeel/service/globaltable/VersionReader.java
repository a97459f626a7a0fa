package dev.evenkeel.service.globaltable;

import dev.evenkeel.cluster.message.VersionPage;
import dev.evenkeel.data.model.AttributeValue.Bytes;
import dev.evenkeel.data.model.GlobalDefinition;
import dev.evenkeel.data.model.GlobalTable;
import dev.evenkeel.data.model.Table;
import dev.evenkeel.service.globaltable.peer.PeerClient;
import dev.evenkeel.service.globaltable.peer.PeerMessage;
import java.io.IOException;

/// Reads the versions of a table's replica in any region. Blocks.
record VersionReader(RegionContext region, ItemReceiver items, Table table, GlobalTable global) {
  /// The start and the end of the key space.
  static final Bytes EMPTY = new Bytes(new byte[0]);

  VersionPage read(GlobalDefinition.Replica replica, Bytes from, Bytes to)
      throws IOException, InterruptedException {
    // No range has an empty digest, so the response always lists the versions.
    PeerMessage.Compare request =
        new PeerMessage.Compare(PeerClient.link(table.name(), global, replica), from, to, 0, EMPTY);
    return replica.number() == global.self().number()
        ? ((PeerMessage.Different) items.compare(table, request)).page()
        : region.client().call(replica, request, PeerMessage.Different.class).page();
  }
}
