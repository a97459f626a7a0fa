package dev.evenkeel.control.trigger.api;

import dev.evenkeel.control.trigger.TriggerContext;
import dev.evenkeel.control.trigger.TriggerStatus;
import dev.evenkeel.control.trigger.Triggers;
import dev.evenkeel.data.model.ApiException;
import dev.evenkeel.data.model.Trigger;
import dev.evenkeel.frontend.api.Authorizer;
import dev.evenkeel.frontend.api.Caller;
import dev.evenkeel.frontend.api.Needs;
import dev.evenkeel.frontend.api.Response;
import dev.evenkeel.frontend.api.wire.JsonOut;
import dev.evenkeel.frontend.api.wire.Shape;
import dev.evenkeel.frontend.policy.ConditionKey;
import dev.evenkeel.frontend.policy.Context;
import java.util.List;
import java.util.SequencedMap;
import java.util.SortedMap;
import java.util.function.UnaryOperator;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/// What the operations on event source mappings share: lookups, permissions and responses. Methods
/// block.
record Mappings(Triggers triggers, Authorizer authorizer) {
  static final Shape<String> UUID_SHAPE = Shape.string(1, 64);
  static final Shape<String> FUNCTION_SHAPE = Shape.string(1, 256);

  private static final String RESOURCE = "event-source-mapping:";
  private static final int TAGS_MAX = 50;

  static final Shape<SequencedMap<String, String>> TAGS_SHAPE =
      Shape.map(Shape.string(1, 128), Shape.string(0, 256), 0, TAGS_MAX);

  /// A name, a partial ARN or an ARN, with an optional qualifier.
  private static final Pattern FUNCTION =
      Pattern.compile(
          "(?:(?:arn:aws[a-z-]*:lambda:[a-z0-9-]+:)?\\d{12}:function:)?(.*?)(?::\\$LATEST)?");

  static ApiException invalid(String message) {
    return ApiException.of(ApiException.Kind.INVALID_PARAMETER_VALUE, message);
  }

  static ApiException unsupported(String member) {
    return invalid("Evenkeel does not support " + member + " in an event source mapping");
  }

  static ApiException notFound() {
    return ApiException.of(
        ApiException.Kind.MAPPING_NOT_FOUND, "The resource you requested does not exist.");
  }

  /// Returns the name under which the operator would configure a function.
  static String functionName(String given) {
    Matcher parts = FUNCTION.matcher(given);
    return parts.matches() ? parts.group(1) : given;
  }

  /// Returns the UUID in a mapping's ARN.
  static String uuid(String arn) {
    int at = arn.indexOf(":" + RESOURCE);
    if (at < 0) {
      throw invalid("Evenkeel supports tags only on event source mappings, not on " + arn);
    }
    return arn.substring(at + 1 + RESOURCE.length());
  }

  static SortedMap<String, String> checkTags(SortedMap<String, String> tags) {
    if (tags.size() > TAGS_MAX) {
      throw invalid("An event source mapping can have at most " + TAGS_MAX + " tags");
    }
    return tags;
  }

  /// Returns the condition keys of a request that names a function.
  Context functionKey(String function) {
    return Context.EMPTY.with(
        ConditionKey.Kind.FUNCTION_ARN, context().arns().of("lambda", "function:" + function));
  }

  /// Requires the permissions that a client would need to read a stream itself.
  static void needsStream(String arn, Needs needs) {
    for (String action : List.of("DescribeStream", "GetShardIterator", "GetRecords")) {
      needs.withAction("dynamodb:" + action).stream(arn);
    }
  }

  TriggerContext context() {
    return triggers.context();
  }

  /// Returns a mapping on which the caller may perform an operation.
  Trigger authorized(String uuid, String operation, Caller caller) {
    @Nullable Trigger stored = triggers.store().find(uuid);
    @Nullable Trigger trigger = stored == null || stored.isDestination() ? null : stored;
    authorize(uuid, trigger, operation, caller);
    if (trigger == null) {
      throw notFound();
    }
    return trigger;
  }

  /// @param trigger null if the mapping does not exist
  void authorize(String uuid, @Nullable Trigger trigger, String operation, Caller caller) {
    Context keys =
        trigger == null
            ? Context.EMPTY
            : functionKey(trigger.function())
                .withNamed(ConditionKey.Kind.RESOURCE_TAG, trigger.tags());
    authorizer.check(
        caller.origin(),
        "lambda:" + operation,
        needs -> needs.resource("lambda", RESOURCE + uuid, keys));
  }

  void requireFunction(String name) {
    if (!context().options().functions().names().contains(name)) {
      throw invalid("Function does not exist: " + name + "; add it to the server's --functions");
    }
  }

  /// Rejects a second mapping between a stream and a function.
  void requireUnique(Trigger trigger, List<Trigger> all) {
    for (Trigger other : all) {
      if (!other.uuid().equals(trigger.uuid())
          && other.state() != Trigger.State.DELETING
          && other.streamArn().equals(trigger.streamArn())
          && other.function().equals(trigger.function())) {
        throw ApiException.of(
            ApiException.Kind.RESOURCE_CONFLICT,
            "A mapping from "
                + other.streamArn()
                + " to function "
                + other.function()
                + " already exists. Please update or delete the existing mapping with UUID "
                + other.uuid());
      }
    }
  }

  /// Changes a mapping that is not being deleted, and returns the result.
  Trigger change(String uuid, UnaryOperator<Trigger> change) {
    @Nullable Trigger changed =
        triggers
            .store()
            .change(
                uuid,
                trigger -> {
                  if (trigger.state() == Trigger.State.DELETING) {
                    throw ApiException.of(
                        ApiException.Kind.RESOURCE_IN_USE,
                        "The event source mapping is being deleted");
                  }
                  return change.apply(trigger);
                });
    if (changed == null) {
      throw notFound();
    }
    triggers.wake();
    return changed;
  }

  /// Stores a mapping's first checkpoints, and returns the mapping.
  Trigger begin(Trigger trigger) {
    try {
      @Nullable Trigger begun = triggers.begin(trigger);
      if (begun == null) {
        throw notFound();
      }
      return begun;
    } catch (InterruptedException _) {
      Thread.currentThread().interrupt();
      throw ApiException.internal("the node is shutting down");
    } finally {
      triggers.wake();
    }
  }

  Response respond(Trigger trigger) {
    return Response.ok(write(trigger, JsonOut.start()));
  }

  /// Writes an `EventSourceMappingConfiguration` into the current object.
  JsonOut write(Trigger trigger, JsonOut out) {
    TriggerStatus status = triggers.status(trigger);
    out.string("UUID", trigger.uuid())
        .string("EventSourceMappingArn", context().arns().of("lambda", RESOURCE + trigger.uuid()))
        .string("EventSourceArn", trigger.streamArn())
        .string("FunctionArn", context().functionArn(trigger))
        .string("StartingPosition", trigger.startsAtLatest() ? "LATEST" : "TRIM_HORIZON")
        .string("State", status.state())
        .string("StateTransitionReason", trigger.reason())
        .string("LastProcessingResult", status.result())
        .seconds("LastModified", trigger.modifiedMillis());
    DeliveryMembers.write(trigger.delivery(), out);
    return out;
  }
}
