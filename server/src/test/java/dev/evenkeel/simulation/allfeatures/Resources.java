package dev.evenkeel.simulation.allfeatures;

import static dev.evenkeel.node.AccessClient.form;

import dev.evenkeel.data.model.AttributeValue;
import dev.evenkeel.guarantees.Dataset;
import dev.evenkeel.guarantees.Guarantee;
import dev.evenkeel.guarantees.ReplicaView;
import dev.evenkeel.guarantees.Write;
import dev.evenkeel.node.AccessClient;
import dev.evenkeel.simulation.ClientResponse;
import dev.evenkeel.simulation.ZonedNode;
import dev.evenkeel.simulation.control.Calls;
import dev.evenkeel.simulation.global.Site;
import dev.evenkeel.tools.client.Credentials;
import dev.evenkeel.tools.client.Responses;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;

/// A cluster's IAM users and long-lived backups. The checker treats them as the items of a table.
final class Resources {

  private static final List<String> USERS = List.of("reader", "writer");
  private static final String BACKUP = "kept";

  ReplicaView view;

  /// The access key of each user that was ever created, by the user's ID.
  final Map<String, Credentials> keys = new TreeMap<>();

  private final Cluster cluster;
  private final Deployment all;
  private final Calls calls;

  Resources(Cluster cluster) {
    this.cluster = cluster;
    this.all = cluster.deployment;
    this.calls = cluster.calls;
    this.view = new Dataset().replica("the resources of " + cluster.name(), cluster.clock);
  }

  /// Deletes some resources, and creates some under names that may have been used before.
  void change() {
    Map<String, String> existing = list();
    existing.forEach((name, id) -> {
      if (all.random.nextBoolean()) {
        delete(name, id);
      }
    });
    USERS.stream().filter(name -> !existing.containsKey(name)).forEach(this::createUser);
    createBackup();
  }

  void deleteBackups() {
    backups().keySet().forEach(name -> delete(name, name));
  }

  private void createUser(String name) {
    long start = all.now();
    String user = form("", "UserName", name);
    calls.okOr("EntityAlreadyExists", "iam:CreateUser", user);
    String id = xml(calls.ok("iam:GetUser", user)).get("UserId");
    view.write(name, id, start).acknowledge(all.now());
    ClientResponse key = cluster.site.once("iam:CreateAccessKey", user);
    if (key.isOk()) {
      keys.put(id, new Credentials(xml(key).get("AccessKeyId"), "", null));
    } else {
      Guarantee.JOBS_END.require(
          key.error().isEmpty() || key.isServerError(), "cannot create a key:", key);
    }
  }

  private void createBackup() {
    String name = all.unique(BACKUP);
    Write write = view.write(name, name, all.now());
    String table = cluster.tables.containsKey(Cluster.ORDERS) ? Cluster.ORDERS : Site.TABLE;
    CopyJob job = new CopyJob(cluster, Exemption.FAILED_BACKUP, table, false, null);
    ClientResponse created =
        cluster.site.once(
            "CreateBackup", "{'TableName':'%s','BackupName':'%s'}".formatted(table, name));
    ClientResponse end =
        created.isOk()
            ? cluster.awaitJob(
                "DescribeBackup", backup(Calls.member(created, "BackupArn")), "\"CREATING\"")
            : created;
    if (job.hasSucceeded(end.body().contains("\"AVAILABLE\""), end)) {
      write.acknowledge(all.now());
    }
  }

  private static String backup(String arn) {
    return "{'BackupArn':'%s'}".formatted(arn);
  }

  private void delete(String name, String id) {
    Write write = view.write(name, null, all.now());
    all.note("deleting " + id);
    if (USERS.contains(name)) {
      for (String key :
          xml(calls.ok("iam:ListAccessKeys", form("", "UserName", name))).all("AccessKeyId")) {
        calls.okOr(
            "NoSuchEntity", "iam:DeleteAccessKey", form("", "UserName", name, "AccessKeyId", key));
      }
      calls.okOr("NoSuchEntity", "iam:DeleteUser", form("", "UserName", name));
    } else {
      String arn = Objects.requireNonNull(backups().get(name));
      cluster.housekeeping.noteDeletion(arn);
      calls.okOr("BackupNotFoundException", "DeleteBackup", backup(arn));
    }
    write.acknowledge(all.now());
  }

  /// Returns the ID of each resource by name.
  Map<String, String> list() {
    Map<String, String> found = new TreeMap<>();
    for (String name : USERS) {
      ClientResponse user = calls.okOr("NoSuchEntity", "iam:GetUser", form("", "UserName", name));
      if (user.isOk()) {
        found.put(name, xml(user).get("UserId"));
      }
    }
    backups().keySet().forEach(name -> found.put(name, name));
    return found;
  }

  private Map<String, String> backups() {
    Map<String, String> arns = new TreeMap<>();
    for (Map<String, AttributeValue> backup :
        Responses.objects(calls.ok("ListBackups", "{}").json().get("BackupSummaries"))) {
      String name = Responses.text(backup.get("BackupName"));
      if (name.startsWith(BACKUP)
          && Responses.text(backup.get("BackupStatus")).equals("AVAILABLE")) {
        arns.put(name, Responses.text(backup.get("BackupArn")));
      }
    }
    return arns;
  }

  void check() {
    long start = all.now();
    view.checkScan(list(), all.since(start));
  }

  List<String> listKeys() {
    return USERS.stream()
        .flatMap(name ->
            xml(calls.okOr("NoSuchEntity", "iam:ListAccessKeys", form("", "UserName", name)))
                .all("AccessKeyId")
                .stream())
        .toList();
  }

  boolean isKnown(ZonedNode process, Credentials key) {
    ClientResponse[] response = new ClientResponse[1];
    process.call(key, "ListTables", "{}", received -> response[0] = received);
    calls.await("ListTables responds", () -> response[0] != null);
    return !response[0].error().equals("UnrecognizedClientException");
  }

  /// Checks that no process knows the key of a deleted user.
  void checkRevoked() {
    Map<String, Credentials> revoked = new TreeMap<>(keys);
    list().values().forEach(revoked::remove);
    for (ZonedNode process : cluster.region.nodes()) {
      revoked.forEach((user, key) ->
          Guarantee.DELETED.require(!isKnown(process, key), "the key of", user, "still works"));
    }
  }

  private static AccessClient.Result xml(ClientResponse response) {
    return new AccessClient.Result(200, response.body());
  }
}
