/// Observes a cluster from outside, as an ordinary client, and reports to it.
///
/// A [Canary] runs a [Probe] against every endpoint every few seconds. A [CsmAgent] receives the
/// monitoring datagrams of AWS SDKs on the same machine. Both collect [Observation]s in an
/// [ObservationBuffer], which keeps them while no endpoint is reachable.
@NullMarked
package dev.evenkeel.tools.canary;

import org.jspecify.annotations.NullMarked;
