package dev.evenkeel.frontend.api.item;

import static dev.evenkeel.node.AccessClient.allow;
import static dev.evenkeel.node.AccessClient.form;
import static dev.evenkeel.node.AccessClient.policy;
import static java.nio.charset.StandardCharsets.UTF_8;

import dev.evenkeel.cluster.admission.NodeLimits;
import dev.evenkeel.cluster.admission.RouterBuckets;
import dev.evenkeel.cluster.catalogue.ClusterVersion;
import dev.evenkeel.cluster.catalogue.IamEntity;
import dev.evenkeel.cluster.router.InMemorySystemTable;
import dev.evenkeel.cluster.router.NoReplicas;
import dev.evenkeel.cluster.router.RequestRouter;
import dev.evenkeel.cluster.routing.RouteMap;
import dev.evenkeel.engine.storage.MemoryItemStore;
import dev.evenkeel.engine.wal.LogOptions;
import dev.evenkeel.frontend.api.Origin;
import dev.evenkeel.frontend.api.Response;
import dev.evenkeel.frontend.api.capacity.TableAdmission;
import dev.evenkeel.frontend.api.wire.Members;
import dev.evenkeel.frontend.iam.Iam;
import dev.evenkeel.frontend.policy.BuiltInPolicy;
import dev.evenkeel.kit.NewTable;
import dev.evenkeel.node.AccessClient;
import dev.evenkeel.node.DatabaseBuilder;
import dev.evenkeel.node.wiring.Database;
import dev.evenkeel.platform.runtime.RealEnvironment;
import dev.evenkeel.platform.telemetry.Telemetry;
import dev.evenkeel.replication.storagenode.StorageOptions;
import java.lang.management.ManagementFactory;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.stream.IntStream;

/// Measures the CPU time that authorization adds to a GetItem, with few and with many users:
/// finding the key's principal, and evaluating its policies.
///
/// The target is at most 1 µs per request.
public final class AuthorizationCost {
  private static final int REQUESTS = 1_000_000;
  private static final int ROUNDS = 9;
  private static final int USERS_MAX = 5_000;
  private static final byte[] GET =
      "{\"TableName\":\"orders\",\"Key\":{\"p\":{\"S\":\"tenant#42\"}}}".getBytes(UTF_8);
  private static final String PER_TENANT =
      policy(
          allow("dynamodb:DescribeTable", "*"),
          """
          {'Effect':'Allow','Action':['dynamodb:GetItem','dynamodb:PutItem','dynamodb:Query'],
           'Resource':['arn:aws:dynamodb:*:*:table/carts','arn:aws:dynamodb:*:*:table/orders'],
           'Condition':{'ForAllValues:StringLike':{'dynamodb:LeadingKeys':'${aws:username}#*'},'Null':{'dynamodb:LeadingKeys':'false'}}}
          """);

  private final Database database;
  private final GetItem getItem;

  private AuthorizationCost(Database database, RealEnvironment environment) {
    this.database = database;
    this.getItem =
        new GetItem(
            new ItemService(
                database.iam().authorizer().catalogue(),
                new RequestRouter(environment, new NoReplicas(new RouteMap())),
                new TableAdmission(
                    new RouterBuckets(),
                    environment,
                    () -> false,
                    () -> new NodeLimits(() -> 0, () -> 0),
                    new Telemetry()),
                (_, _) -> null,
                new ClusterVersion(new InMemorySystemTable()),
                environment.memory().heap().cache(),
                TieOrder.STORED));
  }

  public static void main(String[] args) throws Exception {
    try (RealEnvironment environment = RealEnvironment.inMemory(1 << 30, _ -> {});
        Database database =
            DatabaseBuilder.open(
                environment,
                MemoryItemStore.create(),
                new DatabaseBuilder(
                    "local",
                    () -> "",
                    new Telemetry(),
                    LogOptions.DEFAULT.inMemory(),
                    StorageOptions.DEFAULT))) {
      new AuthorizationCost(database, environment).run();
    }
  }

  private void run() {
    call("CreateTable", NewTable.of("orders", "p:S").json());
    String tenant = user("tenant", PER_TENANT);
    String application = user("application", BuiltInPolicy.READ_WRITE.document(List.of("orders*")));
    for (int users : List.of(2, USERS_MAX)) {
      try (ExecutorService threads = Executors.newFixedThreadPool(100)) {
        IntStream.range(2, users)
            .forEach(i ->
                threads.execute(
                    () -> database.iam().credentials().find(user("user" + i, PER_TENANT), null)));
      }
      int created = database.iam().authorizer().catalogue().iam().all(IamEntity.Kind.USER).size();
      report(created + " users, read-write on a table prefix", application);
      report(created + " users, per-tenant policy", tenant);
    }
  }

  private String user(String name, String document) {
    call("iam:CreateUser", form("", "UserName", name));
    call(
        "iam:PutUserPolicy",
        form("", "UserName", name, "PolicyName", "own", "PolicyDocument", document));
    return call("iam:CreateAccessKey", form("", "UserName", name)).get("AccessKeyId");
  }

  private AccessClient.Result call(String operation, String body) {
    CompletableFuture<Response> response = new CompletableFuture<>();
    (operation.contains(":") ? database.iam().dispatcher() : database.dispatcher())
        .dispatch(operation, body.getBytes(UTF_8), response::complete);
    return new AccessClient.Result(
            response.join().status(), new String(response.join().body(), UTF_8))
        .ok();
  }

  private void report(String label, String key) {

    double[] added = new double[ROUNDS];
    for (int round = -2; round < ROUNDS; round++) {
      added[Math.max(0, round)] = nanosPerRequest(key);
    }
    Arrays.sort(added);
    System.out.printf(
        Locale.ROOT,
        "%s: %.0f ns (%.0f to %.0f)%n",
        label,
        added[ROUNDS / 2],
        added[0],
        added[ROUNDS - 1]);
  }

  private double nanosPerRequest(String key) {
    Members request = getItem.input().read(GET);
    Iam iam = database.iam();
    long start = ManagementFactory.getThreadMXBean().getCurrentThreadCpuTime();
    for (int i = 0; i < REQUESTS; i++) {
      Origin origin =
          Origin.LOCAL.as(Objects.requireNonNull(iam.credentials().find(key, null)).principal());
      iam.authorizer().check(origin, "dynamodb:GetItem", needs -> getItem.needs(request, needs));
    }
    return (double) (ManagementFactory.getThreadMXBean().getCurrentThreadCpuTime() - start)
        / REQUESTS;
  }
}
