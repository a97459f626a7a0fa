package dev.evenkeel.simulation.allfeatures;

import static dev.evenkeel.node.AccessClient.form;

import dev.evenkeel.frontend.auth.AccessKey;
import dev.evenkeel.frontend.auth.AccessKeys;
import dev.evenkeel.frontend.auth.Issuer;
import dev.evenkeel.guarantees.Guarantee;
import dev.evenkeel.node.AccessClient;
import dev.evenkeel.simulation.ClientResponse;
import dev.evenkeel.simulation.control.Calls;
import dev.evenkeel.tools.client.Credentials;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.List;

/// Rotates the cluster secret as `access-control.md` describes, using only the list of old
/// credentials.
record SecretRotation(Cluster cluster) {
  void run() {
    AccessKeys keys = cluster.region.keys();
    try {
      // A random secret would make the run irreproducible.
      keys.merge("iam.%d.TEST 1 0 secret-%<d monitoring\n".formatted(++cluster.deployment.names));
      cluster.deployment.eventually(this::replaceCredentials);
      for (AccessKey old : new Issuer(keys, null).old()) {
        keys.remove(old.id());
      }
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
    cluster.deployment.awaitCalm();
    cluster.deployment.checkConvergence();
  }

  private void replaceCredentials() {
    ClientResponse old = cluster.calls.ok("ListOldCredentials", "{}");
    List<String> ids = Calls.members(old, "id");
    for (int i = 0; i < ids.size(); i++) {
      replaceKey(Calls.members(old, "user").get(i), ids.get(i));
    }
    List<Cluster> peers =
        cluster.deployment.others(cluster).stream()
            .filter(other -> old.body().contains('"' + other.name() + '"'))
            .toList();
    peers.forEach(peer -> cluster.site.pairWith(peer.site));
    Guarantee.JOBS_END.require(ids.isEmpty() && peers.isEmpty(), "old credentials remain:", old);
  }

  private void replaceKey(String name, String id) {
    String user = form("", "UserName", name);
    ClientResponse created = cluster.site.once("iam:CreateAccessKey", user);
    if (created.isOk()) {
      cluster.resources.keys.put(
          element(cluster.calls.ok("iam:GetUser", user), "UserId"),
          new Credentials(element(created, "AccessKeyId"), "", null));
    }
    cluster.calls.okOr(
        "NoSuchEntity", "iam:DeleteAccessKey", form("", "UserName", name, "AccessKeyId", id));
  }

  private static String element(ClientResponse response, String name) {
    return new AccessClient.Result(200, response.body()).get(name);
  }
}
