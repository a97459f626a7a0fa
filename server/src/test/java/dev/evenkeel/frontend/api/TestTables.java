package dev.evenkeel.frontend.api;

import dev.evenkeel.cluster.catalogue.Catalogue;
import dev.evenkeel.cluster.catalogue.ClusterVersion;
import dev.evenkeel.cluster.catalogue.TableStatistics;
import dev.evenkeel.cluster.router.InMemorySystemTable;
import dev.evenkeel.data.model.ApiException;
import dev.evenkeel.data.model.GlobalDefinition;
import dev.evenkeel.data.model.GlobalTable;
import dev.evenkeel.data.model.Limits;
import dev.evenkeel.data.model.SharedSettings;
import dev.evenkeel.data.model.Table;
import dev.evenkeel.data.model.TableIndex;
import dev.evenkeel.frontend.api.backup.BackupOperations;
import dev.evenkeel.frontend.api.schema.EncryptionRules;
import dev.evenkeel.frontend.api.table.PolicyRules;
import dev.evenkeel.frontend.api.table.ReplicaChanges;
import dev.evenkeel.frontend.api.table.StreamStarts;
import dev.evenkeel.frontend.api.table.TableOperations;
import dev.evenkeel.frontend.api.table.TableQuotas;
import dev.evenkeel.frontend.api.table.TableResolver;
import dev.evenkeel.frontend.api.table.TableService;
import dev.evenkeel.kit.NewTable;
import dev.evenkeel.platform.environment.ManualEnvironment;
import dev.evenkeel.platform.memory.HeapCache;
import dev.evenkeel.platform.memory.MemoryPool;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Stream;

/// Runs the table operations on an in-memory catalogue and accepts JSON requests.
public final class TestTables {
  public final ManualEnvironment environment = new ManualEnvironment();
  final InMemorySystemTable items = new InMemorySystemTable();
  public final Catalogue catalogue = Catalogue.open(items);
  public final List<Throwable> faults = new ArrayList<>();

  final ClusterVersion version = new ClusterVersion(items);
  final Authorizer authorizer =
      new Authorizer(
          catalogue,
          new Arns("local"),
          environment.clock(),
          new AuditLog(environment, null),
          Optional::empty,
          HeapCache.NONE);

  private final TableStatistics statistics =
      new TableStatistics() {
        @Override
        public Size items(Table table) {
          return new Size(3, 4_000);
        }

        @Override
        public Size entries(Table table, int index) {
          return new Size(index, 10L * index);
        }

        @Override
        public Size entries(TableIndex index) {
          return new Size(7, 70);
        }
      };

  /// No autoadmin runs, so operations respond as soon as the catalogue is updated.
  private final TableService service =
      new TableService(
          environment,
          new TableResolver(catalogue, new Arns("local"), () -> Limits.TABLES_MAX),
          statistics,
          (_, _, _) -> false,
          () -> 1,
          TableQuotas.NONE,
          new EncryptionRules(() -> false, () -> ""),
          StreamStarts.NOW);

  final List<Operation> all =
      Stream.of(
              TableOperations.of(
                  service,
                  new TableOperations.Endpoint(() -> "127.0.0.1:8000", () -> false),
                  new PolicyRules(authorizer),
                  new NoPeers(),
                  false),
              BackupOperations.of(service, null))
          .flatMap(List::stream)
          .toList();
  private final Operations operations =
      new Operations(
          all,
          authorizer,
          (out, value) -> {
            throw new AssertionError("no table operation has such a member");
          },
          (operation, cause) -> faults.add(cause),
          MemoryPool.UNLIMITED);

  /// Sends a request and returns the response body. An error body is prefixed with `!` and the
  /// error's name.
  public String call(String operation, String body) {
    CompletableFuture<Response> future = new CompletableFuture<>();
    operations.dispatch(operation, body.getBytes(StandardCharsets.UTF_8), future::complete);
    Response response = future.join();
    String text = new String(response.body(), 0, response.length(), StandardCharsets.UTF_8);
    return response.error().isEmpty() ? text : "!" + response.error() + " " + text;
  }

  /// Sends a request that must fail and returns the error's name and message.
  public String rejection(String operation, String body) {
    String response = call(operation, body);
    int name = response.indexOf(' ');
    int from = response.indexOf("essage\":\"");
    if (!response.startsWith("!") || from < 0) {
      throw new AssertionError("not refused: " + response);
    }
    String message = response.substring(from + "essage\":\"".length(), response.lastIndexOf('"'));
    return response.substring(1, name) + ": " + message.replace("\\\"", "\"");
  }

  /// Completes all pending table changes, as autoadmin would.
  public void settle() {
    for (Table table : catalogue.tables()) {
      switch (table.status()) {
        case ACTIVE -> {}
        case CREATING -> catalogue.change(table.name(), now -> now.with(Table.Status.ACTIVE));
        case UPDATING ->
            catalogue.change(
                table.name(),
                now ->
                    now.withSettings(old -> old.applied(environment.wallMillis))
                        .with(Table.Status.ACTIVE));
        case DELETING -> catalogue.remove(table);
      }
    }
  }

  /// Creates an ACTIVE on-demand table with the partition key `pk`.
  public void create(String name) {
    call("CreateTable", NewTable.of(name, "pk:S").json());
    settle();
  }

  private static final class NoPeers implements ReplicaChanges.Coordination {
    @Override
    public void add(Table table, String region, SharedSettings.Overrides overrides) {
      throw ApiException.validation("Region " + region + " is not paired");
    }

    @Override
    public void propose(Table table, GlobalTable global, GlobalDefinition next) {
      throw new AssertionError("no table is global");
    }
  }
}
