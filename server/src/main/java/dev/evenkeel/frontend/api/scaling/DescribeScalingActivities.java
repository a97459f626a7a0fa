package dev.evenkeel.frontend.api.scaling;

import dev.evenkeel.data.model.Scaling;
import dev.evenkeel.frontend.api.Response;
import dev.evenkeel.frontend.api.wire.JsonOut;
import dev.evenkeel.frontend.api.wire.Members;
import dev.evenkeel.frontend.api.wire.Shape;
import dev.evenkeel.frontend.api.wire.Structure;
import dev.evenkeel.platform.environment.Clock;
import java.time.Duration;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.function.Predicate;

/// Lists the scaling activities of the last six weeks, newest first.
final class DescribeScalingActivities implements ScalingOperation {
  private static final Structure.Builder INPUT = Structure.of("DescribeScalingActivitiesRequest");
  private static final TargetId.Filter FILTER = TargetId.Filter.declare(INPUT);
  private static final Pagination PAGE = Pagination.declare(INPUT, 50);
  private static final Structure SHAPE;

  static {
    // Ignored, because decisions not to scale are not recorded.
    INPUT.optional("IncludeNotScaledActivities", Shape.bool());
    SHAPE = INPUT.build();
  }

  private static final long SHOWN_MILLIS = Duration.ofDays(42).toMillis();

  private final Clock clock;
  private final Scalables scalables;

  DescribeScalingActivities(Clock clock, Scalables scalables) {
    this.clock = clock;
    this.scalables = scalables;
  }

  private record Entry(Scalable scalable, Scaling.Activity activity) {
    /// Returns a key that sorts the newest activity first.
    String sortKey() {
      long age = Long.MAX_VALUE - activity.startMillis();
      return String.format(Locale.ROOT, "%019d %s", age, scalable.name().sortKey());
    }
  }

  @Override
  public Structure input() {
    return SHAPE;
  }

  @Override
  public Response run(Members request) {
    Predicate<TargetId> filter = FILTER.of(request);
    long since = clock.wallMillis() - SHOWN_MILLIS;
    List<Entry> found =
        scalables.all().stream()
            .filter(scalable -> filter.test(scalable.name()))
            .flatMap(scalable ->
                scalable.scaling().activities().stream().map(each -> new Entry(scalable, each)))
            .filter(entry -> entry.activity().startMillis() >= since)
            .sorted(Comparator.comparing(Entry::sortKey))
            .toList();
    return Response.ok(
        PAGE.writePage(request, "ScalingActivities", found, Entry::sortKey, this::write));
  }

  private void write(Entry entry, JsonOut out) {
    Scaling.Activity activity = entry.activity();
    String units =
        (entry.scalable().units().writes() ? "write" : "read")
            + " capacity units to "
            + activity.to();
    out.string(
        "ActivityId", Scalables.id(entry.scalable().units(), "activity", activity.startMillis()));
    entry.scalable().name().write(out);
    out.string("Description", "Setting " + units + ".")
        .string("Cause", activity.cause())
        .seconds("StartTime", activity.startMillis())
        .seconds("EndTime", activity.endMillis())
        .string("StatusCode", "Successful")
        .string(
            "StatusMessage",
            "Successfully set " + units + ". Change successfully fulfilled by dynamodb.");
  }
}
