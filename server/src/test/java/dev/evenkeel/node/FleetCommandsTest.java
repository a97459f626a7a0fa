package dev.evenkeel.node;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

/// Tests the CLI commands that list, drain and decommission nodes, against a single-node region.
class FleetCommandsTest extends NodeCommands {
  @Test
  void listsNodesWithReplicaCounts() {
    assertThat(succeed("nodes"))
        .matches(
            "NODE +ZONE +STATE +REPLICAS +LEADERS +SIZE +ADDRESS\n1 +a +up +([1-9][0-9]*) +\\1 +[0-9.]+ \\w+\n");
    assertThat(succeed("nodes", "--json"))
        .startsWith("[{'node':1,'zone':'a','state':'here','replicas':")
        .contains("'address':''");
  }

  @Test
  void drainCanBeUndone() {
    assertThat(succeed("drain", "1", "--dry-run"))
        .startsWith("dry run: ")
        .contains("of node 1 move to");
    assertThat(succeed("nodes")).contains(" up ");
    assertThat(succeed("drain", "1", "--no-wait"))
        .contains("must wait until a suitable node is available");
    assertThat(succeed("nodes")).contains("draining");
    assertThat(succeed("jobs")).contains("drain node 1");
    assertThat(succeed("jobs", "--json")).startsWith("[{'job':1,'kind':'drain','table':'',");
    assertThat(succeed("drain", "1", "--undo", "--dry-run")).startsWith("dry run: ");
    assertThat(succeed("nodes")).contains("draining");
    assertThat(succeed("drain", "1", "--undo")).isEqualTo("node 1 keeps its replicas\n");
    assertThat(succeed("nodes")).contains(" up ");
  }

  @Test
  void theClockIsShownAndAccepted() {
    assertThat(succeed("clock", "accept")).startsWith("Accepted the cluster's clock");
    assertThat(succeed("clock", "status", "--json")).contains("'lagSeconds':0,");
  }

  @Test
  void rejectsRemovingRunningOrUnknownNode() {
    assertRejected(1, "Node 1 is running: stop it first", "decommission", "1");
    assertRejected(1, "The region has no node 7", "decommission", "7");
    assertRejected(1, "The region has no node 7", "drain", "7");
  }

  @Test
  void theOnlyNodeIsNotSafeToStop() {
    assertRejected(
        1,
        "node 1 is not safe to stop: too few complete replicas would remain for 2 groups (the catalogue, transactions)",
        "safe-to-stop",
        "1");
    assertRejected(1, "The region has no node 7", "safe-to-stop", "7");
  }

  @Test
  void rejectsInvalidMoveWithReason() {
    assertRejected(
        1,
        "Partition 1 cannot move there: the region has no node 7 that stores replicas",
        "move",
        "1",
        "--from",
        "1",
        "--to",
        "7");
    assertRejected(
        1, "Node 2 has no replica of partition 1", "move", "1", "--from", "2", "--to", "1");
    assertRejected(
        1,
        "Partition 4711 does not exist or has no leader",
        "move",
        "4711",
        "--from",
        "1",
        "--to",
        "2");
    assertRejected(1, "Node 2 has no replica of partition 1", "transfer", "1", "--to", "2");
    assertThat(succeed("transfer", "1", "--to", "1")).isEqualTo("node 1 leads partition 1\n");
  }

  @Test
  void textStatusSummarizesRegion() {
    assertThat(succeed("status", "--wait", "--text", "--endpoint", endpoint()))
        .matches(
            "(?s)region local is available, but is not protected against a disaster\n  one node: .*\n  archive \\d+ s behind\n  a disaster now would lose all data.*\n  scrub: .*\n\nNODE .*");
  }
}
