package dev.evenkeel.api.scaling;

import dev.evenkeel.api.Response;
import dev.evenkeel.api.wire.JsonOut;
import dev.evenkeel.api.wire.Members;
import dev.evenkeel.api.wire.Shape;
import dev.evenkeel.api.wire.Structure;
import dev.evenkeel.environment.Clock;
import dev.evenkeel.model.Scaling;
import java.time.Duration;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;

/// Lists the scaling activities of the last six weeks, newest first.
final class DescribeScalingActivities implements ScalingOperation {
  private static final Structure.Builder INPUT = Structure.of("DescribeScalingActivitiesRequest");
  private static final Named.Filter FILTER = Named.Filter.next(INPUT);
  private static final Page PAGE = Page.next(INPUT, 50);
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

  private record Done(Scalable one, Scaling.Activity activity) {
    /// Returns a key that sorts the newest activity first.
    String place() {
      long age = Long.MAX_VALUE - activity.startMillis();
      return String.format(Locale.ROOT, "%019d %s", age, one.name().place());
    }
  }

  @Override
  public String name() {
    return "DescribeScalingActivities";
  }

  @Override
  public Structure input() {
    return SHAPE;
  }

  @Override
  public Response run(Members request) {
    long since = clock.wallMillis() - SHOWN_MILLIS;
    List<Done> found =
        scalables.all().stream()
            .filter(one -> FILTER.includes(request, one.name()))
            .flatMap(one -> one.scaling().activities().stream().map(each -> new Done(one, each)))
            .filter(done -> done.activity().startMillis() >= since)
            .sorted(Comparator.comparing(Done::place))
            .toList();
    return Response.ok(PAGE.answer(request, "ScalingActivities", found, Done::place, this::write));
  }

  private void write(Done done, JsonOut out) {
    Scaling.Activity activity = done.activity();
    String units =
        (done.one().units().writes() ? "write" : "read") + " capacity units to " + activity.to();
    out.string("ActivityId", Scalables.id(done.one().units(), "activity", activity.startMillis()));
    done.one().name().write(out);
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
