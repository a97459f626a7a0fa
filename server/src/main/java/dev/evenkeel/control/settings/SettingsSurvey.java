package dev.evenkeel.control.settings;

import dev.evenkeel.cluster.message.MessageHandler;
import dev.evenkeel.cluster.message.NodeMessage;
import dev.evenkeel.cluster.message.SettingsMessage;
import dev.evenkeel.cluster.message.SettingsMessage.Value;
import dev.evenkeel.control.membership.RegionView;
import dev.evenkeel.data.admin.SettingList;
import dev.evenkeel.data.admin.StatusReport;
import dev.evenkeel.engine.rpc.CallOutcome;
import dev.evenkeel.engine.rpc.NodeIdentity;
import dev.evenkeel.platform.environment.Environment;
import dev.evenkeel.replication.storagenode.LocalNodes;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// Collects the settings of all nodes and routers, and compares them. It needs no quorum.
/// Thread-safe.
public final class SettingsSurvey implements MessageHandler<SettingsMessage> {
  /// Short, because the status must respond while a node hangs.
  private static final Duration TIMEOUT = Duration.ofMillis(700);

  /// Anyone may request the status, so its requests share a survey for this time.
  private static final Duration REUSE = Duration.ofMillis(500);

  private final RegionView region;
  private final ProcessSettings local;
  private final Environment environment;

  /// Guards the fields below.
  private final ReentrantLock lock = new ReentrantLock();

  private StatusReport.@Nullable Settings recent;
  private long recentNanos;

  public SettingsSurvey(RegionView region, ProcessSettings local, Environment environment) {
    this.region = region;
    this.local = local;
    this.environment = environment;
  }

  @Override
  public void onRequest(long from, SettingsMessage request, Consumer<NodeMessage> respond) {
    if (!(request instanceof SettingsMessage.GetValues(boolean includesPeers))) {
      throw unexpected(request);
    }
    environment
        .tasks()
        .fork(
            "settings-survey",
            () -> respond.accept(new SettingsMessage.Values(includesPeers ? collect() : own())));
  }

  /// Returns the differences for the status. Blocks.
  public StatusReport.Settings compare() {
    lock.lock();
    try {
      if (recent == null || environment.clock().monotonicNanos() - recentNanos > REUSE.toNanos()) {
        List<Value> values = collect();
        List<StatusReport.Difference> differences = new ArrayList<>();
        byName(values)
            .forEach((name, all) -> {
              List<List<Value>> groups = groups(all, Value::digest);
              if (groups.size() > 1) {
                differences.add(
                    new StatusReport.Difference(
                        name, processes(groups.stream().skip(1).flatMap(List::stream))));
              }
            });
        recent =
            new StatusReport.Settings(
                processes(values.stream()).size(), unknown(values), differences);
        recentNanos = environment.clock().monotonicNanos();
      }
      return recent;
    } finally {
      lock.unlock();
    }
  }

  /// Returns the values of every process, and the stored ones. Blocks.
  SettingList list() {
    List<Value> values = collect();
    Map<String, String> stored = local.stored();
    SortedMap<String, List<Value>> byName = byName(values);
    stored.keySet().forEach(name -> byName.putIfAbsent(name, List.of()));
    List<SettingList.Setting> settings = new ArrayList<>();
    byName.forEach((name, all) ->
        settings.add(
            new SettingList.Setting(
                name,
                local.own(name) != null
                    ? "cluster"
                    : stored.containsKey(name) ? "unknown" : "local",
                stored.get(name),
                groups(all, Value::digest).size() > 1,
                groups(all, each -> List.of(each.digest(), each.source(), each.text())).stream()
                    .map(group ->
                        new SettingList.Value(
                            group.getFirst().text(),
                            group.getFirst().source(),
                            processes(group.stream())))
                    .toList())));
    return new SettingList(settings, unknown(values));
  }

  private List<Value> own() {
    return local.values(NodeIdentity.node(region.localNodes().self()));
  }

  /// Returns the values of the processes that respond in time, ordered by node.
  private List<Value> collect() {
    LocalNodes nodes = region.localNodes();
    List<Long> peers =
        nodes.messenger().connected().stream()
            .filter(_ -> nodes.size() == 1)
            .filter(peer -> isRouter(peer) || nodes.first().isReachable(peer))
            .sorted()
            .toList();
    List<CompletableFuture<CallOutcome<NodeMessage>>> calls = new ArrayList<>();
    for (long peer : peers) {
      boolean relays = isRouter(nodes.self()) && !isRouter(peer) && calls.isEmpty();
      calls.add(new CompletableFuture<>());
      nodes
          .messenger()
          .call(
              peer,
              new SettingsMessage.GetValues(relays),
              TIMEOUT.multipliedBy(relays ? 2 : 1),
              calls.getLast()::complete);
    }
    List<Value> values = new ArrayList<>(own());
    for (CompletableFuture<CallOutcome<NodeMessage>> call : calls) {
      if (call.join()
          instanceof CallOutcome.Responded<NodeMessage>(SettingsMessage.Values(var received))) {
        values.addAll(received);
      }
    }
    Set<String> seen = new HashSet<>();
    values.removeIf(each -> !seen.add(each.node() + " " + each.name()));
    values.sort(Comparator.comparingInt(Value::node));
    return values;
  }

  private boolean isRouter(long process) {
    return region.zones().of(process).isEmpty();
  }

  private List<String> unknown(List<Value> values) {
    if (region.localNodes().size() > 1) {
      // The nodes of a single process share its settings.
      return List.of();
    }
    SortedSet<Integer> silent = new TreeSet<>(region.zones().zones().keySet());
    region.connected().forEach(process -> silent.add(NodeIdentity.node(process)));
    values.forEach(each -> silent.remove(each.node()));
    return silent.stream().map(this::name).toList();
  }

  private List<String> processes(Stream<Value> values) {
    return values.map(Value::node).distinct().sorted().map(this::name).toList();
  }

  private String name(int number) {
    return (region.zones().zones().containsKey(number) ? "node " : "router ") + number;
  }

  private static SortedMap<String, List<Value>> byName(List<Value> values) {
    return values.stream()
        .collect(Collectors.groupingBy(Value::name, TreeMap::new, Collectors.toList()));
  }

  /// Returns the largest group first. Of equally large groups, that with the lowest node is first.
  private static List<List<Value>> groups(List<Value> values, Function<Value, Object> key) {
    return values.stream()
        .collect(Collectors.groupingBy(key, LinkedHashMap::new, Collectors.toList()))
        .values()
        .stream()
        .sorted(Comparator.comparingInt(group -> -group.size()))
        .toList();
  }
}
