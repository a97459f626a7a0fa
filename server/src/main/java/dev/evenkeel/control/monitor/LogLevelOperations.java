package dev.evenkeel.control.monitor;

import dev.evenkeel.cluster.message.AvailabilityMessage;
import dev.evenkeel.control.membership.RegionView;
import dev.evenkeel.data.model.ApiException;
import dev.evenkeel.engine.rpc.NodeIdentity;
import dev.evenkeel.frontend.api.admin.JsonOperation;
import dev.evenkeel.frontend.api.wire.JsonOut;
import dev.evenkeel.frontend.api.wire.Member;
import dev.evenkeel.frontend.api.wire.Shape;
import dev.evenkeel.frontend.api.wire.Structure;
import dev.evenkeel.platform.telemetry.LogLevel;
import dev.evenkeel.replication.storagenode.LocalNodes;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Stream;

/// The admin operations that show and change the log levels of the processes. They need no quorum.
record LogLevelOperations(RegionView region, Monitors monitors) {
  private static final Duration TIMEOUT = Duration.ofSeconds(3);

  private static final Structure.Builder BUILDER = Structure.of("SetLogLevelInput");
  private static final Member<String> LEVEL =
      BUILDER.required(
          "Level",
          Shape.enumeration(
              Stream.of(LogLevel.values()).map(LogLevel::label).toArray(String[]::new)));
  private static final Member<Integer> NODE =
      BUILDER.optional("Node", Shape.integer(1, Integer.MAX_VALUE));
  private static final Structure SET_INPUT = BUILDER.build();
  private static final Structure LIST_INPUT = Structure.of("ListLogLevelsInput").build();

  List<JsonOperation> all() {
    return List.of(
        new JsonOperation("ListLogLevels", LIST_INPUT, _ -> send("", 0)),
        new JsonOperation(
            "SetLogLevel", SET_INPUT, request -> send(request.need(LEVEL), request.get(NODE, 0))));
  }

  /// @param level empty to change nothing
  /// @param only the number of one process, or 0 for all
  private JsonOut send(String level, int only) {
    SortedSet<Integer> numbers = processes();
    if (only != 0) {
      if (!numbers.contains(only)) {
        throw ApiException.validation("The cluster has no node or router " + only);
      }
      numbers.removeIf(number -> number != only);
    }
    LocalNodes local = region.localNodes();
    // The nodes of a single process share one log.
    boolean isShared = local.size() > 1;
    List<Long> receivers =
        isShared
            ? List.of(local.self())
            : region.connected().stream()
                .sorted()
                .filter(node -> numbers.contains(NodeIdentity.node(node)))
                .toList();
    Map<Integer, String> levels = new TreeMap<>();
    for (AvailabilityMessage response :
        monitors.call(receivers, new AvailabilityMessage.SetLogLevel(level), TIMEOUT)) {
      if (response instanceof AvailabilityMessage.CurrentLogLevel(int node, var current)) {
        levels.put(node, current);
      }
    }
    JsonOut out = JsonOut.start().array("processes");
    for (int number : numbers) {
      boolean isNode = region.zones().zones().containsKey(number);
      String current = levels.getOrDefault(isShared ? NodeIdentity.node(local.self()) : number, "");
      String error =
          "it is unreachable or is starting"
              + (isNode ? "" : "; only a storage node's endpoint reaches all routers");
      out.object()
          .number("node", (long) number)
          .string("role", isNode ? "node" : "router")
          .string("level", current)
          .string("error", current.isEmpty() ? error : "")
          .end();
    }
    return out.endArray();
  }

  /// Returns the numbers of all known nodes and routers. Only the monitors can tell a router about
  /// the other routers.
  private SortedSet<Integer> processes() {
    SortedSet<Integer> numbers = new TreeSet<>(region.zones().zones().keySet());
    region.connected().forEach(node -> numbers.add(NodeIdentity.node(node)));
    for (AvailabilityMessage response :
        monitors.callAll(new AvailabilityMessage.GetView(List.of()))) {
      if (response instanceof AvailabilityMessage.CurrentView(var view)) {
        view.endpoints().forEach(endpoint -> numbers.add(endpoint.node()));
      }
    }
    return numbers;
  }
}
