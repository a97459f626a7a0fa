/// The next-state relation of `spec/GroupLog.tla`, in Java. One [AbstractState] per replication
/// group observes the running protocol and rejects any step that the specification does not allow,
/// so the code and the specification cannot drift apart unnoticed.
///
/// Each [AbstractAction] corresponds to the specification's action of the same name. The caller
/// feeds actions in the order in which they take effect: an acceptor's actions once they are
/// durable, and all others as they happen. A disallowed action throws an [AssertionError] that
/// names the action, the violated rule and the state.
///
/// ```
/// AbstractState   dispatch, faults, leader actions
///   Acceptors     promises and votes per node                (prom, acc, tr)
///   Ballots       phase-1 reports and proposals              (promised, prop, votes, lb)
///   ChosenLog     chosen entries' digests, configurations    (chosen, app, arch)
///   Supports      epochs, stamps, leases, released ballots,  (sup, stamp, lease, released)
///                 nodes waiting after a restart
/// ```
///
/// `GroupTrace` feeds it every step of the protocol simulation.
///
/// Differences from the specification:
///
/// * A duplicated message repeats an action and changes nothing. Slots that every member knows to
///   be chosen are kept only as digests, so a long run costs eight bytes per slot.
/// * A promise or vote binds its acceptor to the leader when it is sent (Affirm), not when it
///   becomes durable, because a crash may occur in between.
/// * A restarted node acts immediately within the ballot that it has promised, and adopts another
///   node's ballot only after its waiting period. In the specification, it waits before doing
///   anything.
/// * A chosen entry may be proposed and voted for in any later ballot, because a leader streams its
///   log to lagging members regardless of its phase-1 reports.
/// * A removed member that has erased its data may rejoin with the promise that it retained.
@NullMarked
package dev.evenkeel.simulation.model;

import org.jspecify.annotations.NullMarked;
