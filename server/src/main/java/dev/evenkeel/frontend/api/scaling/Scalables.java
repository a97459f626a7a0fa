package dev.evenkeel.frontend.api.scaling;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.evenkeel.cluster.catalogue.Catalogue;
import dev.evenkeel.cluster.catalogue.ScalingStore;
import dev.evenkeel.cluster.message.Usage;
import dev.evenkeel.data.model.ApiException;
import dev.evenkeel.data.model.ProvisionedUnits;
import dev.evenkeel.data.model.ScalableTarget;
import dev.evenkeel.data.model.Scaling;
import dev.evenkeel.data.model.ScheduledAction;
import dev.evenkeel.data.model.Table;
import dev.evenkeel.frontend.api.Arns;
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
record Scalables(Catalogue catalogue, ScalingStore scalings, Arns arns) {
  /// Returns all targets ordered by name, including deregistered ones.
  List<Scalable> all() {
    SortedMap<Long, Scaling> known = scalings.all();
    List<Scalable> all = new ArrayList<>();
    for (Table table : catalogue.owners(known.keySet().stream().map(Usage::number))) {
      for (ProvisionedUnits units : ProvisionedUnits.of(table)) {
        @Nullable Scaling scaling = known.get(Usage.meter(units.number(), units.writes()));
        if (scaling != null) {
          all.add(new Scalable(units, scaling));
        }
      }
    }
    all.sort(Comparator.comparing(scalable -> scalable.name().sortKey()));
    return all;
  }

  /// Returns the capacity with this identifier, or null if there is none.
  @Nullable ProvisionedUnits find(TargetId name) {
    String[] parts = name.resource().split("/", -1);
    @Nullable Table table = parts.length > 1 ? catalogue.find(parts[1]) : null;
    return table == null
        ? null
        : ProvisionedUnits.of(table).stream()
            .filter(units -> TargetId.of(units).equals(name))
            .findFirst()
            .orElse(null);
  }

  /// Returns the registered target with this identifier.
  ///
  /// @throws ApiException an ObjectNotFoundException if it is not registered
  Scalable registered(TargetId name) {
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
  Scalable byArn(String arn) {
    for (Scalable scalable : all()) {
      @Nullable ScalableTarget target = scalable.scaling().target();
      if (target != null && arn(scalable.units(), target).equals(arn)) {
        return scalable;
      }
    }
    throw arnNotFound(arn);
  }

  /// @throws ApiException a ResourceNotFoundException if there is no such target
  void changeTags(String arn, Consumer<Map<String, String>> change) {
    scalings.change(
        byArn(arn).units(),
        scaling -> {
          @Nullable ScalableTarget target = scaling.target();
          if (target == null) {
            throw arnNotFound(arn);
          }
          SortedMap<String, String> tags = new TreeMap<>(target.tags());
          change.accept(tags);
          return scaling.withTarget(target.withTags(tags));
        });
  }

  private static ApiException arnNotFound(String arn) {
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
            + TargetId.of(units).resource()
            + ":policyName/"
            + policy.name());
  }

  String arn(ProvisionedUnits units, ScheduledAction action) {
    return arns.of(
        "autoscaling",
        "scheduledAction:"
            + id(units, "action " + action.name(), action.createdMillis())
            + ":resource/dynamodb/"
            + TargetId.of(units).resource()
            + ":scheduledActionName/"
            + action.name());
  }

  /// Derives a stable ID for a resource or activity from its creation time.
  static String id(ProvisionedUnits units, String kind, long millis) {
    String all = units.number() + " " + units.writes() + " " + kind + " " + millis;
    return UUID.nameUUIDFromBytes(all.getBytes(UTF_8)).toString();
  }
}
