package dev.evenkeel.control.trigger.api;

import dev.evenkeel.control.trigger.EventFilter;
import dev.evenkeel.data.model.ApiException;
import dev.evenkeel.data.model.ServiceArn;
import dev.evenkeel.data.model.Trigger;
import dev.evenkeel.data.text.JsonTree;
import dev.evenkeel.frontend.api.wire.JsonOut;
import dev.evenkeel.frontend.api.wire.Member;
import dev.evenkeel.frontend.api.wire.Members;
import dev.evenkeel.frontend.api.wire.Shape;
import dev.evenkeel.frontend.api.wire.Structure;
import dev.evenkeel.platform.environment.Bucket;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/// The members that CreateEventSourceMapping and UpdateEventSourceMapping share.
final class DeliveryMembers {
  private static final int FILTERS_MAX = 5;

  private static final int AGE_SECONDS_MIN = 60;
  private static final String PARTIAL = "ReportBatchItemFailures";
  private static final Pattern BUCKET_ARN =
      Pattern.compile("arn:aws[a-z-]*:s3:::([a-z0-9][a-z0-9.-]{1,61}[a-z0-9])");

  /// Members for other event sources and for features that Evenkeel does not have. Tools send some
  /// of them with empty values.
  private static final List<String> UNSUPPORTED =
      List.of(
          "AmazonManagedKafkaEventSourceConfig",
          "DocumentDBEventSourceConfig",
          "LoggingConfig",
          "MetricsConfig",
          "ProvisionedPollerConfig",
          "Queues",
          "ScalingConfig",
          "SelfManagedEventSource",
          "SelfManagedKafkaEventSourceConfig",
          "SourceAccessConfigurations",
          "Topics");

  private static final Structure.Builder FILTER = Structure.of("Filter");
  private static final Member<String> PATTERN =
      FILTER.required("Pattern", Shape.string(1, EventFilter.PATTERN_CHARS_MAX));
  private static final Structure.Builder CRITERIA_INPUT = Structure.of("FilterCriteria");
  private static final Member<List<Members>> FILTERS =
      CRITERIA_INPUT.optional("Filters", Shape.list(FILTER.build(), 0, FILTERS_MAX));
  private static final Structure CRITERIA = CRITERIA_INPUT.build();

  private static final Structure.Builder DESTINATION_INPUT = Structure.of("Destination");
  private static final Member<String> ARN =
      DESTINATION_INPUT.optional("Destination", Shape.string(0, 350));
  private static final Structure DESTINATION = DESTINATION_INPUT.build();
  private static final Structure.Builder DESTINATIONS_INPUT = Structure.of("DestinationConfig");
  private static final Member<Members> ON_FAILURE =
      DESTINATIONS_INPUT.optional("OnFailure", DESTINATION);
  private static final Member<Members> ON_SUCCESS =
      DESTINATIONS_INPUT.optional("OnSuccess", DESTINATION);
  private static final Structure DESTINATIONS = DESTINATIONS_INPUT.build();

  final Member<Boolean> enabled;
  private final Member<Integer> batchSize;
  private final Member<Integer> window;
  private final Member<Integer> parallelization;
  private final Member<Integer> retries;
  private final Member<Integer> age;
  private final Member<Boolean> bisects;
  private final Member<List<String>> responseTypes;
  private final Member<Members> criteria;
  private final Member<Members> destinations;
  private final Member<Integer> tumblingWindow;
  private final Member<String> kmsKey;

  /// Each is true if its value is not empty.
  private final List<Member<Boolean>> unsupported = new ArrayList<>();

  /// Declares the members in an operation's input.
  DeliveryMembers(Structure.Builder input) {
    enabled = input.optional("Enabled", Shape.bool());
    batchSize = input.optional("BatchSize", Shape.integer(1, 10_000));
    window = input.optional("MaximumBatchingWindowInSeconds", Shape.integer(0, 300));
    parallelization = input.optional("ParallelizationFactor", Shape.integer(1, 10));
    retries = input.optional("MaximumRetryAttempts", Shape.integer(-1, 10_000));
    age = input.optional("MaximumRecordAgeInSeconds", Shape.integer(-1, 604_800));
    bisects = input.optional("BisectBatchOnFunctionError", Shape.bool());
    responseTypes =
        input.optional("FunctionResponseTypes", Shape.list(Shape.enumeration(PARTIAL), 0, 1));
    criteria = input.optional("FilterCriteria", CRITERIA);
    destinations = input.optional("DestinationConfig", DESTINATIONS);
    tumblingWindow = input.optional("TumblingWindowInSeconds", Shape.integer(0, 900));
    kmsKey = input.optional("KMSKeyArn", Shape.string());
    for (String name : UNSUPPORTED) {
      unsupported.add(
          input.optional(name, Shape.delegated(name, parser -> !isEmpty(JsonTree.value(parser)))));
    }
  }

  private static boolean isEmpty(@Nullable Object value) {
    return switch (value) {
      case Map<?, ?> members -> members.values().stream().allMatch(DeliveryMembers::isEmpty);
      case List<?> elements -> elements.isEmpty();
      case null -> true;
      default -> false;
    };
  }

  /// Returns the options after a request's changes.
  Trigger.Delivery apply(Members request, Trigger.Delivery before, Mappings mappings) {
    rejectUnsupported(request);
    int ageSeconds = request.get(age, before.ageSecondsMax());
    if (ageSeconds >= 0 && ageSeconds < AGE_SECONDS_MIN) {
      throw Mappings.invalid("MaximumRecordAgeInSeconds must be -1, or at least 60");
    }
    boolean isKept = !request.has(destinations);
    String arn = isKept ? "" : failureArn(request.need(destinations));
    boolean isQueue = arn.matches("arn:[^:]*:sqs:.*");
    return new Trigger.Delivery(
        request.get(batchSize, before.batchSize()),
        request.get(window, before.windowSeconds()),
        request.get(parallelization, before.parallelization()),
        request.get(retries, before.retriesMax()),
        ageSeconds,
        request.get(bisects, before.bisects()),
        request.has(responseTypes)
            ? !request.need(responseTypes).isEmpty()
            : before.reportsItemFailures(),
        request.has(criteria) ? filters(request.need(criteria)) : before.filters(),
        isKept
            ? before.failureBucket()
            : arn.isEmpty() || isQueue ? null : bucket(arn, mappings.context().buckets()),
        isKept ? before.failureQueue() : isQueue ? queue(arn, mappings) : null,
        null);
  }

  private void rejectUnsupported(Members request) {
    List<Member<?>> used = new ArrayList<>();
    unsupported.stream().filter(member -> request.get(member, false)).forEach(used::add);
    if (request.get(tumblingWindow, 0) > 0) {
      used.add(tumblingWindow);
    }
    if (!request.get(kmsKey, "").isEmpty()) {
      used.add(kmsKey);
    }
    if (!used.isEmpty()) {
      throw Mappings.unsupported(used.getFirst().name());
    }
  }

  private static List<String> filters(Members given) {
    List<String> patterns =
        given.get(FILTERS, List.of()).stream().map(filter -> filter.need(PATTERN)).toList();
    try {
      var _ = EventFilter.of(patterns);
    } catch (IllegalArgumentException e) {
      throw Mappings.invalid("Invalid filter pattern definition: " + e.getMessage());
    }
    return patterns;
  }

  /// Returns an empty string for no destination.
  private static String failureArn(Members given) {
    if (given.has(ON_SUCCESS) && !given.need(ON_SUCCESS).get(ARN, "").isEmpty()) {
      throw Mappings.unsupported("DestinationConfig.OnSuccess");
    }
    return given.has(ON_FAILURE) ? given.need(ON_FAILURE).get(ARN, "") : "";
  }

  private static String queue(String arn, Mappings mappings) {
    @Nullable ServiceArn queue = ServiceArn.ofQueue(arn);
    if (queue == null) {
      throw unsupportedDestination(arn);
    }
    if (!mappings.context().options().queues().names().contains(queue.name())) {
      throw Mappings.invalid(
          "Queue " + queue.name() + " is not allowed; add it to the server's --sqs-queues");
    }
    return arn;
  }

  private static ApiException unsupportedDestination(String arn) {
    return Mappings.invalid(
        "Unsupported DestinationConfig.OnFailure.Destination "
            + arn
            + "; name a bucket, as arn:aws:s3:::NAME, or a standard queue, as arn:aws:sqs:REGION:ACCOUNT:NAME");
  }

  private static String bucket(String arn, Bucket.Resolver buckets) {
    // AWS accepts a topic, so its message would be wrong for one.
    if (arn.matches("arn:[^:]*:(?!s3:|sns:)[^:]+:.*")) {
      throw Mappings.invalid(
          "The service specified by the TargetArn isn't supported as a destination.");
    }
    Matcher parts = BUCKET_ARN.matcher(arn);
    if (!parts.matches()) {
      throw unsupportedDestination(arn);
    }
    if (buckets.find(parts.group(1)) == null) {
      throw Mappings.invalid(
          "Bucket " + parts.group(1) + " is not allowed; add it to the server's --buckets");
    }
    return parts.group(1);
  }

  /// Writes the options as members of the current object.
  static void write(Trigger.Delivery options, JsonOut out) {
    out.number("BatchSize", options.batchSize())
        .number("MaximumBatchingWindowInSeconds", options.windowSeconds())
        .number("ParallelizationFactor", options.parallelization())
        .number("MaximumRetryAttempts", options.retriesMax())
        .number("MaximumRecordAgeInSeconds", options.ageSecondsMax())
        .number("TumblingWindowInSeconds", 0)
        .bool("BisectBatchOnFunctionError", options.bisects())
        .strings(
            "FunctionResponseTypes", options.reportsItemFailures() ? List.of(PARTIAL) : List.of());

    out.object("DestinationConfig").object("OnFailure");
    out.string("Destination", options.failureArn()).end().end();
    if (!options.filters().isEmpty()) {
      out.object("FilterCriteria").array("Filters");
      options.filters().forEach(pattern -> out.object().string("Pattern", pattern).end());
      out.endArray().end();
    }
  }
}
