package dev.evenkeel.chaos;

import java.util.List;
import java.util.Map;
import java.util.Objects;

/// Reads the state of nodes and jobs through the admin API.
final class Fleet {
  private Fleet() {}

  /// Whether a drain job has finished.
  static boolean isDrained(Connection connection) throws Exception {
    return connection.call("ListJobs", "{}").json().get("Jobs") instanceof List<?> jobs
        && jobs.stream()
            .map(each -> (Map<?, ?>) each)
            .anyMatch(job -> "drain".equals(job.get("kind")) && "done".equals(job.get("state")));
  }

  /// Returns one JSON member of a node's description, or an empty string if there is no such node.
  static String of(Connection connection, int node, String member) throws Exception {
    Object nodes = connection.call("ListNodes", "{}").json().get("Nodes");
    return ((List<?>) Objects.requireNonNull(nodes))
        .stream()
            .map(each -> (Map<?, ?>) each)
            .filter(each -> Integer.toString(node).equals(each.get("node")))
            .map(each -> String.valueOf(each.get(member)))
            .findFirst()
            .orElse("");
  }
}
