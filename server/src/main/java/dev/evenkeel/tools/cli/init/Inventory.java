package dev.evenkeel.tools.cli.init;

import dev.evenkeel.config.CommandException;
import dev.evenkeel.config.NodeSettings;
import dev.evenkeel.tools.cli.init.Machine.Role;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Predicate;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/// The processes of a cluster and the settings that they share. Assigns numbers, zones and ports,
/// and rejects combinations that cannot work.
final class Inventory {
  private static final List<String> ZONES = List.of("a", "b", "c");
  private static final int CLIENT_PORT = 8000;
  private static final int NODE_PORT = 9000;
  private static final int UNPRIVILEGED_HTTPS_PORT = 8443;
  private static final int PORT_MAX = 65_535;

  /// An IPv6 address needs brackets only before a port.
  private static final Pattern ARGUMENT =
      Pattern.compile(
          "(?:(?<zone>[^@]*)@)?(?:(?:(?<plain>[^:@\\[\\]]+)|\\[(?<bracketed>[^]]*:[^]]*)])"
              + "(?::(?<port>[0-9]{1,9})(?::(?<nodePort>[0-9]{1,9}))?)?"
              + "|(?<bare>(?:[0-9a-fA-F]*:){2,}[0-9a-fA-F]*))");

  private final Map<String, String> settings;
  private final List<Machine> machines = new ArrayList<>();

  /// @param settings the valid settings of all nodes and routers, by name
  Inventory(Map<String, String> settings) {
    this.settings = new LinkedHashMap<>(settings);
  }

  /// Parses the result of [#text].
  static Inventory parse(String text) throws CommandException {
    Inventory inventory = new Inventory(Map.of());
    for (String line :
        text.lines().filter(line -> !line.isBlank() && !line.startsWith("#")).toList()) {
      String[] parts = line.split("=", 2);
      if (parts.length < 2) {
        throw CommandException.failure("invalid line '" + line + "'");
      }
      inventory.restore(parts[0], parts[1]);
    }
    if (inventory.all(Role.NODE).isEmpty()) {
      throw CommandException.failure("no node is listed");
    }
    return inventory;
  }

  private void restore(String name, String value) throws CommandException {
    for (Role role : Role.values()) {
      if (name.startsWith(role.label)) {
        if (!add(role, value, null).name().equals(name)) {
          throw CommandException.failure(name + " is out of sequence");
        }
        return;
      }
    }
    settings.put(name, value);
  }

  String text() {
    StringBuilder text =
        new StringBuilder(
            "# Maintained by 'evenkeel init add'. Do not remove or reorder machines.\n");
    settings.forEach((name, value) -> text.append(name + "=" + value + "\n"));
    machines.forEach(machine -> text.append(machine.name() + "=" + machine.argument() + "\n"));
    return text.toString();
  }

  Map<String, String> settings() {
    return settings;
  }

  List<Machine> all() {
    return List.copyOf(machines);
  }

  List<Machine> all(Role role) {
    return machines.stream().filter(machine -> machine.role() == role).toList();
  }

  /// Returns the zones of the storage nodes.
  List<String> zones() {
    return all(Role.NODE).stream().map(Machine::zone).distinct().toList();
  }

  /// Returns the processes that the load balancer forwards to.
  List<Machine> backends() {
    return backends(_ -> true);
  }

  /// Returns the routers that exist, or else the nodes that exist.
  List<Machine> backends(Predicate<Machine> exists) {
    List<Machine> routers = all(Role.ROUTER).stream().filter(exists).toList();
    return routers.isEmpty() ? all(Role.NODE).stream().filter(exists).toList() : routers;
  }

  boolean usesIpv6() {
    return machines.stream().anyMatch(each -> each.host().isIpv6());
  }

  /// Returns the URL that clients use.
  String endpoint() {
    return (all(Role.LOAD_BALANCER).isEmpty() ? backends() : all(Role.LOAD_BALANCER))
        .getFirst()
        .url();
  }

  /// Adds processes of one role.
  ///
  /// @param assignsZones whether to spread the processes over the zones if no argument names one
  void addAll(Role role, List<String> arguments, boolean assignsZones) throws CommandException {
    boolean spreads = assignsZones && arguments.stream().noneMatch(each -> each.contains("@"));
    List<String> zones = role == Role.NODE ? ZONES : zones();
    for (int i = 0; i < arguments.size(); i++) {
      add(role, arguments.get(i), spreads ? zones.get(i % zones.size()) : null);
    }
  }

  private Machine add(Role role, String argument, @Nullable String defaultZone)
      throws CommandException {
    Matcher parts = ARGUMENT.matcher(argument.strip());
    if (!parts.matches()
        || (role != Role.NODE && parts.group("nodePort") != null)
        || (role == Role.LOAD_BALANCER && parts.group("zone") != null)) {
      throw CommandException.usage(
          "invalid "
              + role.label.replace('-', ' ')
              + " '"
              + argument
              + "'; expected "
              + role.syntax);
    }
    Host host =
        Host.parse(
            parts.group(
                parts.group("plain") != null
                    ? "plain"
                    : parts.group("bare") != null ? "bare" : "bracketed"));
    if (!machines.isEmpty() && machines.getFirst().host().isLoopback() != host.isLoopback()) {
      throw CommandException.usage(
          "cannot combine "
              + machines.getFirst().host()
              + " with "
              + host
              + ", because other machines cannot reach a loopback address");
    }
    if (role == Role.LOAD_BALANCER && !all(role).isEmpty()) {
      throw CommandException.usage("the cluster already has a load balancer at " + endpoint());
    }
    String zone =
        role == Role.LOAD_BALANCER ? "" : zone(argument, parts.group("zone"), defaultZone);
    int firstPort =
        role != Role.LOAD_BALANCER
            ? CLIENT_PORT
            : host.isLoopback() ? UNPRIVILEGED_HTTPS_PORT : Machine.HTTPS_PORT;
    List<Integer> taken = new ArrayList<>();
    machines.stream()
        .filter(each -> each.host().isSame(host))
        .forEach(each -> taken.addAll(each.ports()));
    int port = take(host, parts.group("port"), firstPort, taken);
    int nodePort = role == Role.NODE ? take(host, parts.group("nodePort"), NODE_PORT, taken) : 0;
    machines.add(new Machine(role, all(role).size() + 1, zone, host, port, nodePort));
    return machines.getLast();
  }

  private static String zone(String argument, @Nullable String named, @Nullable String assigned)
      throws CommandException {
    if (named != null) {
      return NodeSettings.ZONE.parse(argument, named);
    }
    if (assigned == null) {
      throw CommandException.usage("'" + argument + "' needs a zone; write ZONE@" + argument);
    }
    return assigned;
  }

  /// Reserves the named port, or else the first free one from `first`.
  private static int take(Host host, @Nullable String named, int first, List<Integer> taken)
      throws CommandException {
    int port = named == null ? first : Integer.parseInt(named);
    while (named == null && taken.contains(port)) {
      port++;
    }
    if (port < 1 || port > PORT_MAX) {
      throw CommandException.usage(
          "invalid port in " + host.withPort(port) + "; use a number from 1 to " + PORT_MAX);
    }
    if (taken.contains(port)) {
      throw CommandException.usage(host.withPort(port) + " is used twice; choose another port");
    }
    taken.add(port);
    return port;
  }
}
