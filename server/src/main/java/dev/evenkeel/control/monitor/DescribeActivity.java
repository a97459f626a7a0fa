package dev.evenkeel.control.monitor;

import dev.evenkeel.control.activity.ActivityReport;
import dev.evenkeel.control.membership.RegionView;
import dev.evenkeel.data.model.ApiException;
import dev.evenkeel.data.model.Table;
import dev.evenkeel.data.model.TableIndex;
import dev.evenkeel.data.monitoring.Activity;
import dev.evenkeel.data.monitoring.ActivityView;
import dev.evenkeel.frontend.api.admin.JsonOperation;
import dev.evenkeel.frontend.api.wire.JsonOut;
import dev.evenkeel.frontend.api.wire.Member;
import dev.evenkeel.frontend.api.wire.Members;
import dev.evenkeel.frontend.api.wire.Shape;
import dev.evenkeel.frontend.api.wire.Structure;
import dev.evenkeel.platform.telemetry.Release;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/// The admin operation that reports the recent traffic of the region, a table or a global index. It
/// needs no quorum.
record DescribeActivity(RegionView region, Monitors monitors) {
  private static final Structure.Builder BUILDER = Structure.of("DescribeActivityInput");
  private static final Member<String> TABLE = BUILDER.optional("TableName", Shape.string(1, 1_024));
  private static final Member<String> INDEX = BUILDER.optional("IndexName", Shape.name(3, 255));
  private static final Member<Long> FROM = BUILDER.optional("FromMillis", Shape.number(0));
  private static final Structure INPUT = BUILDER.build();

  JsonOperation operation() {
    return new JsonOperation("DescribeActivity", INPUT, this::describe);
  }

  private JsonOut describe(Members request) {
    @Nullable String name = request.get(TABLE);
    @Nullable Table table = name == null ? null : region.catalogue().named(name);
    long resource = table == null ? Activity.REGION : resource(table, request.get(INDEX));
    List<ActivityView> views = monitors.activity(resource, request.get(FROM, 0L));
    if (views.isEmpty()) {
      throw Monitors.unreachable();
    }
    return new ActivityReport(
            views,
            table == null ? Activity.REGION : table.id(),
            localReleases(),
            region.peers().time().wallMillis())
        .write(JsonOut.start());
  }

  private Map<String, String> localReleases() {
    Map<String, String> releases = new TreeMap<>();
    region
        .localNodes()
        .forEach(
            node -> releases.put(Reporter.name(region, node.self()), Release.CURRENT.number()));
    return releases;
  }

  private static long resource(Table table, @Nullable String indexName) {
    if (indexName == null) {
      return table.id();
    }
    @Nullable TableIndex index = table.derivedState().index(indexName);
    if (index == null) {
      throw ApiException.validation(
          "The table does not have the specified global index: " + indexName);
    }
    return index.id();
  }
}
