package dev.evenkeel.control.trigger.api;

import dev.evenkeel.control.trigger.TriggerContext;
import dev.evenkeel.control.trigger.TriggerStatus;
import dev.evenkeel.control.trigger.Triggers;
import dev.evenkeel.data.model.Trigger;
import dev.evenkeel.frontend.api.Authorizer;
import dev.evenkeel.frontend.api.Caller;
import dev.evenkeel.frontend.api.Operation;
import dev.evenkeel.frontend.api.Response;
import dev.evenkeel.frontend.api.admin.JsonOperation;
import dev.evenkeel.frontend.api.table.TableService;
import dev.evenkeel.frontend.api.wire.JsonOut;
import dev.evenkeel.frontend.api.wire.Member;
import dev.evenkeel.frontend.api.wire.Members;
import dev.evenkeel.frontend.api.wire.Shape;
import dev.evenkeel.frontend.api.wire.Structure;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.SequencedMap;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.BiFunction;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// Creates the operations on triggers and Kinesis destinations, and defines the short ones.
public final class TriggerOperations {
  private static final Structure.Builder BY_ID_INPUT = Structure.of("EventSourceMappingRequest");
  private static final Member<String> ID = BY_ID_INPUT.required("UUID", Mappings.UUID_SHAPE);
  private static final Structure BY_ID = BY_ID_INPUT.build();

  private static final Structure.Builder TAGGING_INPUT = Structure.of("TagsRequest");
  private static final Member<String> RESOURCE =
      TAGGING_INPUT.required("Resource", Shape.string(1, 256));
  private static final Member<SequencedMap<String, String>> TAGS =
      TAGGING_INPUT.optional("Tags", Mappings.TAGS_SHAPE);
  private static final Member<List<String>> KEYS =
      TAGGING_INPUT.optional("TagKeys", Shape.list(Shape.string()));
  private static final Structure TAGGING = TAGGING_INPUT.build();

  private static final Structure.Builder DESCRIBE_INPUT = Structure.of("DescribeTriggersInput");
  private static final Member<String> TABLE =
      DESCRIBE_INPUT.optional("TableName", Shape.tableName());
  private static final Structure DESCRIBE = DESCRIBE_INPUT.build();

  private final Mappings mappings;

  /// An operation whose request names a mapping by its UUID or its ARN.
  private record OnMapping(
      Mappings mappings,
      String name,
      Structure input,
      BiFunction<Trigger, Members, Response> action)
      implements LambdaOperation.OnMapping {
    @Override
    public Response run(Members request, Caller caller) {
      String uuid = input.equals(BY_ID) ? request.need(ID) : Mappings.uuid(request.need(RESOURCE));
      return action.apply(mappings.authorized(uuid, name, caller), request);
    }
  }

  private TriggerOperations(Mappings mappings) {
    this.mappings = mappings;
  }

  public static List<Operation> of(Triggers triggers, Authorizer authorizer, TableService tables) {
    Mappings mappings = new Mappings(triggers, authorizer);
    TriggerOperations own = new TriggerOperations(mappings);
    DestinationOperations kinesis = new DestinationOperations(triggers, tables);
    return Stream.<Operation.Blocking>of(
            kinesis.enable(),
            kinesis.update(),
            kinesis.disable(),
            kinesis.describe(),
            new CreateEventSourceMapping(mappings, tables.ids()::table),
            new UpdateEventSourceMapping(mappings),
            new ListEventSourceMappings(mappings),
            new OnMapping(
                mappings, "GetEventSourceMapping", BY_ID, (it, _) -> mappings.respond(it)),
            new OnMapping(mappings, "DeleteEventSourceMapping", BY_ID, (it, _) -> own.delete(it)),
            new OnMapping(mappings, "ListTags", TAGGING, (it, _) -> listTags(it)),
            new OnMapping(mappings, "TagResource", TAGGING, own::tag),
            new OnMapping(mappings, "UntagResource", TAGGING, own::untag),
            new JsonOperation("DescribeTriggers", DESCRIBE, own::describe))
        .map(operation -> Operation.onVirtualThread(operation, triggers.context().tasks()))
        .toList();
  }

  private Response delete(Trigger trigger) {
    if (trigger.state() == Trigger.State.DELETING) {
      return mappings.respond(trigger);
    }
    mappings.triggers().prepare();
    long now = mappings.context().nowMillis();
    return mappings.respond(
        mappings.change(
            trigger.uuid(), it -> it.with(Trigger.State.DELETING, Trigger.USER_ACTION, now)));
  }

  private static Response listTags(Trigger trigger) {
    JsonOut out = JsonOut.start().object("Tags");
    trigger.tags().forEach(out::string);
    return Response.ok(out.end());
  }

  private Response tag(Trigger trigger, Members request) {
    return changeTags(trigger, tags -> tags.putAll(request.get(TAGS, new TreeMap<>())));
  }

  private Response untag(Trigger trigger, Members request) {
    return changeTags(trigger, tags -> request.get(KEYS, List.of()).forEach(tags::remove));
  }

  private Response changeTags(Trigger trigger, Consumer<Map<String, String>> change) {
    mappings.change(
        trigger.uuid(),
        current -> {
          SortedMap<String, String> tags = new TreeMap<>(current.tags());
          change.accept(tags);
          return current.withTags(Mappings.checkTags(tags));
        });
    return Response.ok(JsonOut.start());
  }

  private JsonOut describe(Members request) {
    TriggerContext context = mappings.context();
    @Nullable String table =
        request.has(TABLE) ? context.arns().tableName(request.need(TABLE)) : null;
    JsonOut out = JsonOut.start();
    out.strings("functions", List.copyOf(context.options().functions().names())).array("triggers");
    for (Trigger trigger : mappings.triggers().store().mappings()) {
      if (table == null || table.equals(trigger.table())) {
        write(mappings.triggers().status(trigger), context.nowMillis(), out.object());
        out.end();
      }
    }
    return out.endArray();
  }

  private static void write(TriggerStatus status, long now, JsonOut out) {
    Trigger trigger = status.trigger();
    out.string("uuid", trigger.uuid())
        .string("table", trigger.table())
        .string("function", trigger.function())
        .string("state", status.state())
        .number("lagMillis", status.lagMillis())
        .number("discarded", status.discarded())
        .bool("failing", status.isFailing())
        .string(
            "problem",
            status.symptom(now).map(it -> it.summary() + ": " + it.cause()).orElse(null));
    if (!status.error().isEmpty()) {
      out.string("lastError", status.error());
      out.string("lastErrorTime", Instant.ofEpochSecond(status.errorMillis() / 1_000).toString());
    }
  }
}
