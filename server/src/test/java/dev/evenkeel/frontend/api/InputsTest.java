package dev.evenkeel.frontend.api;

import static org.assertj.core.api.Assertions.assertThat;

import dev.evenkeel.cluster.admission.NodeLimits;
import dev.evenkeel.cluster.admission.RouterBuckets;
import dev.evenkeel.cluster.catalogue.DeletedTables;
import dev.evenkeel.cluster.catalogue.Epoch;
import dev.evenkeel.cluster.catalogue.ScalingStore;
import dev.evenkeel.cluster.router.NoReplicas;
import dev.evenkeel.cluster.router.RequestRouter;
import dev.evenkeel.cluster.routing.RouteMap;
import dev.evenkeel.data.model.Partitioning;
import dev.evenkeel.data.model.TableStreams;
import dev.evenkeel.frontend.api.capacity.TableAdmission;
import dev.evenkeel.frontend.api.item.ItemOperations;
import dev.evenkeel.frontend.api.item.ItemService;
import dev.evenkeel.frontend.api.item.TieOrder;
import dev.evenkeel.frontend.api.scaling.ScalingOperations;
import dev.evenkeel.frontend.api.statement.StatementOperations;
import dev.evenkeel.frontend.api.stream.StreamOperations;
import dev.evenkeel.frontend.api.wire.ServiceModel;
import dev.evenkeel.frontend.api.wire.Shape;
import dev.evenkeel.frontend.api.wire.Structure;
import dev.evenkeel.platform.deletion.TrustedTime;
import dev.evenkeel.platform.memory.HeapCache;
import dev.evenkeel.platform.telemetry.Telemetry;
import dev.evenkeel.service.stream.StreamReader;
import dev.evenkeel.service.transaction.TransactionService;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/// Compares every operation's declared input with the published AWS service model.
final class InputsTest {
  private static final ServiceModel MODEL = ServiceModel.load();
  private static final ServiceModel STREAMS = ServiceModel.streams();

  private static final ServiceModel SCALING = ServiceModel.scaling();

  private static final String IMPORTS_TOKEN = "([0-9a-f]{16})+";

  static List<Operation> operations() {
    TestTables tables = new TestTables();
    List<Operation> operations = new ArrayList<>(tables.all);
    RequestRouter router = new RequestRouter(tables.environment, new NoReplicas(new RouteMap()));
    TrustedTime time = new TrustedTime(tables.environment.clock());
    TransactionService transactions =
        TransactionService.of(
            tables.environment,
            () -> time,
            new Telemetry(),
            Stream::of,
            router,
            () -> new Partitioning(1, 1),
            _ -> true,
            () -> true);
    ItemService items =
        new ItemService(
            tables.catalogue,
            router,
            new TableAdmission(
                new RouterBuckets(),
                tables.environment,
                () -> false,
                () -> new NodeLimits(() -> 0, () -> 0),
                new Telemetry()),
            (table, index) -> null,
            tables.version,
            HeapCache.NONE,
            TieOrder.STORED);
    operations.addAll(
        ItemOperations.of(items, transactions.coordinator(), tables.environment.tasks()));
    operations.addAll(
        StatementOperations.of(items, transactions.coordinator(), tables.environment.tasks()));
    operations.addAll(
        StreamOperations.of(
            new StreamReader(
                tables.catalogue,
                new DeletedTables(tables.items),
                router,
                tables.environment.clock(),
                () -> time,
                TableStreams.RETENTION,
                HeapCache.NONE,
                Epoch.FIRST),
            new Arns("local"),
            tables.environment.tasks()));
    operations.addAll(
        ScalingOperations.of(
            tables.environment,
            tables.catalogue,
            new ScalingStore(tables.items),
            new Arns("local")));
    return operations;
  }

  /// Returns the model of the operation's service.
  static ServiceModel model(Operation operation) {
    return switch (operation.service()) {
      case Operation.DYNAMODB -> MODEL;
      case "AnyScaleFrontendService" -> SCALING;
      default -> STREAMS;
    };
  }

  @ParameterizedTest
  @MethodSource("operations")
  void inputMatchesServiceModel(Operation operation) {
    assertThat(model(operation).differences(operation.name(), operation.input()))
        .filteredOn(difference -> !isIntentional(difference))
        .isEmpty();
  }

  /// Whether a difference is intentional. Tags are validated by [TagRules] with specific messages,
  /// and the ListImports token is never read. Auto scaling strings are validated by the operations
  /// instead of by their shapes. AT_TIMESTAMP is newer than the model, EvenkeelTableId is an
  /// extension, and no SDK has TableThroughputMode.
  static boolean isIntentional(String difference) {
    return difference.contains(IMPORTS_TOKEN)
        || difference.contains("[\\u0020-\\uD7FF")
        || difference.contains("\\p{Print}+")
        || difference.contains("(?!((^[ ]+")
        || difference.contains("^arn:.+:application-autoscaling:")
        || difference.contains("AT_TIMESTAMP")
        || difference.contains("EvenkeelTableId")
        || difference.contains("TableThroughputMode")
        || difference.startsWith("GetShardIterator.Timestamp")
        || difference.endsWith("SequenceNumber, Timestamp]")
        || difference.contains(".Tags[]")
        || difference.contains(".TagKeys[]")
        || difference.startsWith("Tags.1.member")
        || difference.startsWith("TagKeys");
  }

  /// Whether the path is in the configuration of an unsupported policy type, which is rejected
  /// without being parsed.
  static boolean isSkipped(String path) {
    return path.contains("StepScalingPolicyConfiguration")
        || path.contains("PredictiveScalingPolicyConfiguration")
        || path.contains("CustomizedMetricSpecification");
  }

  @Test
  void detectsWrongDeclaration() {
    Structure.Builder wrong = Structure.of("ListTablesInput");
    wrong.required("ExclusiveStartTableName", Shape.string(3, 255));
    wrong.optional("Limits", Shape.integer(1, 100));
    assertThat(MODEL.differences("ListTables", wrong.build()))
        .containsExactly(
            "ListTables.ExclusiveStartTableName required is false in the model, not true",
            "ListTables.ExclusiveStartTableName pattern is [a-zA-Z0-9_.-]+ in the model, not null",
            "ListTables.Limits is not in the model",
            "ListTables.Limit is missing");
  }
}
