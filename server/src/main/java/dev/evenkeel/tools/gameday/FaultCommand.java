package dev.evenkeel.tools.gameday;

import dev.evenkeel.tools.cluster.Member;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import java.util.stream.Collectors;

/// A real cluster, whose faults the operator's shell command injects and undoes.
///
/// @param timeout how long each run of the command may take
public record FaultCommand(
    String description, List<Member> members, String command, Duration timeout) implements Site {
  @Override
  public boolean isDisposable() {
    return false;
  }

  @Override
  public Undo inject(Fault fault, Duration hold) throws IOException, InterruptedException {
    Map<String, String> variables =
        Map.of(
            "EVENKEEL_FAULT", fault.kind().label(),
            "EVENKEEL_FAULT_NODES", list(fault.nodes(), each -> Integer.toString(each.node())),
            "EVENKEEL_FAULT_HOSTS", list(fault.nodes(), Member::host),
            "EVENKEEL_FAULT_ALL_HOSTS", list(members, Member::host),
            "EVENKEEL_FAULT_SECONDS", Long.toString(hold.toSeconds()));
    return GuardedCommand.start(command, variables, timeout);
  }

  private static String list(List<Member> nodes, Function<Member, String> value) {
    return nodes.stream().map(value).collect(Collectors.joining(" "));
  }
}
