package dev.evenkeel.api.scaling;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.evenkeel.api.Arns;
import dev.evenkeel.catalogue.Catalogue;
import dev.evenkeel.catalogue.Scalings;
import dev.evenkeel.message.Use;
import dev.evenkeel.model.ApiException;
import dev.evenkeel.model.ProvisionedUnits;
import dev.evenkeel.model.ScalableTarget;
import dev.evenkeel.model.Scaling;
import dev.evenkeel.model.ScheduledAction;
import dev.evenkeel.model.Table;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.UUID;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/// Looks up and updates the region's scalable targets. All methods block.
record Scalables(Catalogue catalogue, Scalings scalings, Arns arns) {
  /// Returns all targets ordered by name, including deregistered ones.
  List<Scalable> all() {
    SortedMap<Long, Scaling> known = scalings.all();
    List<Scalable> all = new ArrayList<>();
    for (Table table : catalogue.tables()) {
      for (ProvisionedUnits units : ProvisionedUnits.of(table)) {
        @Nullable Scaling scaling = known.get(Use.meter(units.number(), units.writes()));
        if (scaling != null) {
          all.add(new Scalable(units, scaling));
        }
      }
    }
    all.sort(Comparator.comparing(one -> one.name().place()));
    return all;
  }

  /// Returns the capacity with this identifier, or null if there is none.
  @Nullable ProvisionedUnits find(Named name) {
    String[] parts = name.resource().split("/", -1);
    @Nullable Table table = parts.length > 1 ? catalogue.find(parts[1]) : null;
    return table == null
        ? null
        : ProvisionedUnits.of(table).stream()
            .filter(units -> Named.of(units).equals(name))
            .findFirst()
            .orElse(null);
  }

  /// Returns the registered target with this identifier.
  ///
  /// @throws ApiException an ObjectNotFoundException if it is not registered
  Scalable registered(Named name) {
    @Nullable ProvisionedUnits units = find(name);
    Scaling scaling = units == null ? Scaling.NONE : scalings.find(units);
    if (units == null || scaling.target() == null) {
      throw name.notRegistered();
    }
    return new Scalable(units, scaling);
  }

  /// Returns the target with this ARN, for tag requests.
  ///
  /// @throws ApiException a ResourceNotFoundException if there is no such target
  Scalable tagged(String arn) {
    for (Scalable one : all()) {
      @Nullable ScalableTarget target = one.scaling().target();
      if (target != null && arn(one.units(), target).equals(arn)) {
        return one;
      }
    }
    throw untagged(arn);
  }

  /// @throws ApiException a ResourceNotFoundException if there is no such target
  void changeTags(String arn, Consumer<Map<String, String>> change) {
    scalings.change(
        tagged(arn).units(),
        scaling -> {
          @Nullable ScalableTarget target = scaling.target();
          if (target == null) {
            throw untagged(arn);
          }
          SortedMap<String, String> tags = new TreeMap<>(target.tags());
          change.accept(tags);
          return scaling.withTarget(target.withTags(tags));
        });
  }

  private static ApiException untagged(String arn) {
    return ApiException.with(
        ApiException.Kind.RESOURCE_NOT_FOUND,
        "The specified resource doesn't exist: " + arn,
        Map.of("ResourceName", arn));
  }

  /// Returns the target's ARN, which changes if the target is deregistered and registered again.
  String arn(ProvisionedUnits units, ScalableTarget target) {
    return arns.of(
        "application-autoscaling",
        "scalable-target/" + id(units, "target", target.createdMillis()).replace("-", ""));
  }

  String arn(ProvisionedUnits units, ScalableTarget.TargetTracking policy) {
    return arns.of(
        "autoscaling",
        "scalingPolicy:"
            + id(units, "policy " + policy.name(), policy.createdMillis())
            + ":resource/dynamodb/"
            + Named.of(units).resource()
            + ":policyName/"
            + policy.name());
  }

  String arn(ProvisionedUnits units, ScheduledAction action) {
    return arns.of(
        "autoscaling",
        "scheduledAction:"
            + id(units, "action " + action.name(), action.createdMillis())
            + ":resource/dynamodb/"
            + Named.of(units).resource()
            + ":scheduledActionName/"
            + action.name());
  }

  /// Derives a stable ID for a resource or activity from its creation time.
  static String id(ProvisionedUnits units, String what, long millis) {
    String all = units.number() + " " + units.writes() + " " + what + " " + millis;
    return UUID.nameUUIDFromBytes(all.getBytes(UTF_8)).toString();
  }
}
