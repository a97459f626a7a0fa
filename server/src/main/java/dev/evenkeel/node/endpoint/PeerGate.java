package dev.evenkeel.node.endpoint;

import dev.evenkeel.frontend.auth.AccessKey;
import dev.evenkeel.frontend.auth.Authenticator;
import dev.evenkeel.frontend.auth.Credential;
import dev.evenkeel.frontend.auth.RequestHead;
import dev.evenkeel.frontend.http.Backend;
import dev.evenkeel.frontend.http.Regions;
import dev.evenkeel.frontend.policy.Principal;
import dev.evenkeel.platform.environment.Clock;
import dev.evenkeel.service.globaltable.GlobalTables;
import dev.evenkeel.service.globaltable.peer.Pairing;
import dev.evenkeel.testserver.LocalRegions;
import java.time.Instant;
import org.jspecify.annotations.Nullable;

/// Admits the requests of other regions to a node's endpoint. It knows only the keys of peers, and
/// no other part of the endpoint knows those.
public final class PeerGate implements Regions {
  private final GlobalTables tables;
  private final Authenticator authenticator;
  private final @Nullable LocalRegions neighbours;

  /// @param neighbours null unless the process runs several regions
  public PeerGate(GlobalTables tables, Clock clock, @Nullable LocalRegions neighbours) {
    Pairing pairing = tables.region().client().pairing();
    this.tables = tables;
    this.neighbours = neighbours;
    this.authenticator =
        Authenticator.signatureV4(
            (keyId, _) -> {
              @Nullable String secret = pairing.secret(keyId);
              return secret == null
                  ? null
                  : new Credential(
                      new AccessKey(keyId, secret, Instant.EPOCH), Principal.root(keyId));
            },
            pairing.self().region(),
            clock);
  }

  @Override
  public byte[] servePeer(RequestHead head, byte[] body) throws InterruptedException {
    return tables.server().serve(authenticator.authenticate(head, body).accessKey(), body);
  }

  @Override
  public Backend select(Backend own, RequestHead head) {
    return neighbours == null
        ? own
        : neighbours.select(tables.region().client().pairing().self().region(), own, head);
  }
}
