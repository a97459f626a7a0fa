package dev.evenkeel.control.trigger.api;

import dev.evenkeel.control.trigger.Triggers;
import dev.evenkeel.data.model.ApiException;
import dev.evenkeel.data.model.KinesisDestination;
import dev.evenkeel.data.model.KinesisDestination.Precision;
import dev.evenkeel.data.model.KinesisDestination.Status;
import dev.evenkeel.data.model.ServiceArn;
import dev.evenkeel.data.model.Table;
import dev.evenkeel.data.model.TableStreams;
import dev.evenkeel.frontend.api.Needs;
import dev.evenkeel.frontend.api.Operation;
import dev.evenkeel.frontend.api.Response;
import dev.evenkeel.frontend.api.table.TableService;
import dev.evenkeel.frontend.api.table.TableStates;
import dev.evenkeel.frontend.api.wire.JsonOut;
import dev.evenkeel.frontend.api.wire.Member;
import dev.evenkeel.frontend.api.wire.Members;
import dev.evenkeel.frontend.api.wire.Shape;
import dev.evenkeel.frontend.api.wire.Structure;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Objects;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/// DynamoDB's four operations on Kinesis destinations. A change only sets a transitional status in
/// the table's entry, which [dev.evenkeel.control.trigger.Destinations] completes.
record DestinationOperations(Triggers triggers, TableService service) {
  private static final String PRECISION_NAME = "ApproximateCreationDateTimePrecision";
  private static final String ENABLE_CONFIGURATION = "EnableKinesisStreamingConfiguration";
  private static final String UPDATE_CONFIGURATION = "UpdateKinesisStreamingConfiguration";
  private static final String STATE =
      "Table is not in a valid state to enable Kinesis Streaming Destination: ";

  private static final Structure.Builder CONFIGURATION_INPUT =
      Structure.of("KinesisStreamingConfiguration");
  private static final Member<String> PRECISION =
      CONFIGURATION_INPUT.optional(PRECISION_NAME, Shape.enumeration("MILLISECOND", "MICROSECOND"));
  private static final Structure CONFIGURATION = CONFIGURATION_INPUT.build();

  private static final Input ENABLE =
      Input.of("KinesisStreamingDestinationInput", ENABLE_CONFIGURATION);
  private static final Input UPDATE =
      Input.of("UpdateKinesisStreamingDestinationInput", UPDATE_CONFIGURATION);

  private static final Structure.Builder DESCRIBE_INPUT =
      Structure.of("DescribeKinesisStreamingDestinationInput");
  private static final Member<String> DESCRIBED =
      DESCRIBE_INPUT.required("TableName", Shape.tableName());
  private static final Structure DESCRIBE = DESCRIBE_INPUT.build();

  /// The members of a change.
  private record Input(
      Member<String> table, Member<String> stream, Member<Members> configuration, Structure shape) {
    static Input of(String name, String configuration) {
      Structure.Builder input = Structure.of(name);
      return new Input(
          input.required("TableName", Shape.tableName()),
          input.required("StreamArn", Shape.string(37, 1_024)),
          input.optional(configuration, CONFIGURATION),
          input.build());
    }

    @Nullable Precision precision(Members request) {
      return request.has(configuration) && request.need(configuration).has(PRECISION)
          ? Precision.valueOf(request.need(configuration).need(PRECISION))
          : null;
    }
  }

  private record OnTable(
      String name, Structure input, Member<String> table, Function<Members, JsonOut> action)
      implements Operation.Blocking {
    @Override
    public void needs(Members request, Needs needs) {
      needs.table(request.need(table));
    }

    @Override
    public Response run(Members request) {
      return Response.ok(action.apply(request));
    }
  }

  Operation.Blocking enable() {
    return new OnTable(
        "EnableKinesisStreamingDestination", ENABLE.shape, ENABLE.table, this::enable);
  }

  private JsonOut enable(Members request) {
    String arn = request.need(ENABLE.stream);
    if (service.tables().named(request.need(ENABLE.table)).isInternal()) {
      // Each checkpoint would be a change to deliver.
      throw ApiException.validation("An internal table cannot have a Kinesis destination");
    }
    if (ServiceArn.ofStream(arn) == null) {
      throw ApiException.validation(
          "One or more parameter values were invalid: Invalid StreamArn, which must be arn:aws:kinesis:REGION:ACCOUNT:stream/NAME: "
              + arn);
    }
    triggers.prepare();
    @Nullable Precision precision = ENABLE.precision(request);
    JsonOut out =
        change(
            request.need(ENABLE.table),
            table -> {
              TableStreams streams = table.derivedState().streams();
              if (streams.destination() != null) {
                throw ApiException.validation(
                    STATE
                        + "EnableKinesisStreamingDestination must be DISABLED or ENABLE_FAILED to perform ENABLE operation.");
              }
              return new KinesisDestination(
                  arn,
                  streams.nextHiddenLabel(now()),
                  Status.ENABLING,
                  Objects.requireNonNullElse(precision, Precision.MILLISECOND),
                  "",
                  now());
            });
    return out.object(ENABLE_CONFIGURATION)
        .string(PRECISION_NAME, precision == null ? null : precision.name())
        .end();
  }

  Operation.Blocking update() {
    return new OnTable(
        "UpdateKinesisStreamingDestination", UPDATE.shape, UPDATE.table, this::update);
  }

  private JsonOut update(Members request) {
    String arn = request.need(UPDATE.stream);
    @Nullable Precision precision = UPDATE.precision(request);
    if (precision == null) {
      throw ApiException.validation(
          "Streaming destination cannot be updated with given parameters: UpdateKinesisStreamingConfiguration cannot be null or contain only null values");
    }
    JsonOut out =
        change(
            request.need(UPDATE.table),
            table -> {
              if (table.derivedState().streams().destinations().stream()
                  .noneMatch(each -> each.streamArn().equals(arn))) {
                throw ApiException.validation(
                    STATE
                        + "No streaming destination with streamArn: "
                        + arn
                        + " found for table with tableName: "
                        + table.name());
              }
              KinesisDestination active = active(table, arn, "UPDATE");
              if (active.precision() == precision) {
                throw ApiException.validation(
                    "Invalid Request: Precision is already set to the desired value of "
                        + precision
                        + " for tableId: "
                        + table.identity().uuid()
                        + ", kdsArn: "
                        + arn);
              }
              return active.with(precision).with(Status.UPDATING, "", now());
            });
    return out.object(UPDATE_CONFIGURATION).string(PRECISION_NAME, precision.name()).end();
  }

  Operation.Blocking disable() {
    return new OnTable(
        "DisableKinesisStreamingDestination",
        ENABLE.shape,
        ENABLE.table,
        request -> {
          if (request.has(ENABLE.configuration)) {
            throw ApiException.validation(
                "Stream cannot be disabled using " + ENABLE_CONFIGURATION + " parameters");
          }
          return change(
              request.need(ENABLE.table),
              table ->
                  active(table, request.need(ENABLE.stream), "DISABLE")
                      .with(Status.DISABLING, "", now()));
        });
  }

  private static KinesisDestination active(Table table, String arn, String operation) {
    @Nullable KinesisDestination destination = table.derivedState().streams().destination();
    if (destination == null
        || !destination.streamArn().equals(arn)
        || destination.status() != Status.ACTIVE) {
      throw ApiException.validation(
          STATE
              + "KinesisStreamingDestination must be ACTIVE to perform "
              + operation
              + " operation.");
    }
    return destination;
  }

  /// Stores a destination's next state, and returns the members that all responses have.
  private JsonOut change(String name, Function<Table, KinesisDestination> change) {
    Table changed =
        service
            .waiter()
            .change(
                service.tables(),
                name,
                table -> {
                  if (!table.servesClients()) {
                    TableStates.checkChangeable(table);
                  }
                  return table.withDerivedState(it -> it.withDestination(change.apply(table)));
                });
    KinesisDestination stored = changed.derivedState().streams().destinations().getLast();
    service
        .waiter()
        .await(changed, table -> stored.equals(table.derivedState().streams().destination()));
    return JsonOut.start()
        .string("TableName", changed.name())
        .string("StreamArn", stored.streamArn())
        .string("DestinationStatus", stored.status().name());
  }

  Operation.Blocking describe() {
    return new OnTable("DescribeKinesisStreamingDestination", DESCRIBE, DESCRIBED, this::describe);
  }

  private JsonOut describe(Members request) {
    Table table = service.tables().named(request.need(DESCRIBED));
    JsonOut out =
        JsonOut.start().string("TableName", table.name()).array("KinesisDataStreamDestinations");
    // AWS lists each data stream once.
    Map<String, KinesisDestination> latest = new LinkedHashMap<>();
    for (KinesisDestination each : table.derivedState().streams().destinations()) {
      latest.remove(each.streamArn());
      latest.put(each.streamArn(), each);
    }
    for (KinesisDestination each : latest.values()) {
      String problem = triggers.destinations().problem(table, each);
      out.object()
          .string("StreamArn", each.streamArn())
          .string("DestinationStatus", each.status().name())
          .string("DestinationStatusDescription", problem.isEmpty() ? null : problem)
          .string(PRECISION_NAME, each.hasEnded() ? null : each.precision().name())
          .end();
    }
    return out.endArray();
  }

  private long now() {
    return triggers.context().nowMillis();
  }
}
