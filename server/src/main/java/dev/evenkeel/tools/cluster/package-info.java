/// What the tools that operate a cluster from outside have in common: a client of the admin API
/// that uses any process that responds ([ClusterClient]), the list of nodes with their client URLs
/// ([Member]), and tables that a tool creates for its own traffic ([OwnTables]). A [Sample] holds
/// the outcomes and latencies of requests.
///
/// Nothing here uses the machine's clock or threads, so the tools can run in the simulator.
@NullMarked
package dev.evenkeel.tools.cluster;

import org.jspecify.annotations.NullMarked;
