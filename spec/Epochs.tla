------------------------------- MODULE Epochs -------------------------------
(* A cluster that is copied, put back and recovered, and those who remember *)
(* what it has said: a stream consumer, a function, the archive and a peer. *)
(* A cluster is one durable state machine. The README maps actions to code. *)
EXTENDS Integers, Sequences, FiniteSets, TLC

CONSTANTS Places,       \* 1 is where the original runs, and 2 is where a clone does
          Snapshots,    \* whether a copy keeps the fingerprints of its directories
          MaxChanges,   \* changes of a regional table
          MaxItems,     \* writes to a global table
          MaxLosses,    \* starts of the copy, and recoveries
          Mut           \* the names of the injected bugs

VARIABLES cluster,    \* cluster[p]: the state of the cluster in place p
          copy,       \* the copied state, or Off
          peer,       \* the other region of the global table
          consumer,   \* its iterator's epoch, and the last record that it has read
          saved,      \* the unsent writes that the operator has saved
          said,       \* history: each record, with its stream, timeline and position
          faults,     \* history: what has gone wrong in a step
          changes, items, losses

vars == <<cluster, copy, peer, consumer, saved, said, faults, changes, items, losses>>

First == [phase |-> "running", epoch |-> 0, reason |-> "bootstrap", log |-> <<>>, next |-> 1,
          stream |-> 0, timeline |-> 0, triggers |-> TRUE, replica |-> "member", items |-> {},
          run |-> 0, runs |-> {0}, witnessed |-> TRUE,
          consent |-> TRUE]   \* history: whether the operator wants this cluster to call functions
Off == [First EXCEPT !.phase = "off"]
NoRecord == [change |-> 0, stream |-> 0, timeline |-> 0, position |-> 0]

Init == /\ cluster = [p \in Places |-> IF p = 1 THEN First ELSE Off]
        /\ copy = Off
        /\ peer = [items |-> {}, confirmed |-> {}, run |-> 0]
        /\ consumer = [epoch |-> 0, last |-> NoRecord]
        /\ saved = {} /\ said = {} /\ faults = {}
        /\ changes = 0 /\ items = 0 /\ losses = 0

Runs(p) == cluster[p].phase = "running"
Records(p) == {cluster[p].log[i] : i \in DOMAIN cluster[p].log}
Set(p, state) == cluster' = [cluster EXCEPT ![p] = state]

(* Stands for a random ID. The run that follows the copying has the ID 1. *)
Fresh == losses + 2

-----------------------------------------------------------------------------
(* Clients *)

Change(p) ==
  /\ Runs(p) /\ changes < MaxChanges
  /\ LET c == cluster[p]
         record == [change |-> changes + 1, stream |-> c.stream, timeline |-> c.timeline,
                    position |-> c.next]
     IN /\ Set(p, [c EXCEPT !.log = Append(@, record), !.next = @ + 1])
        /\ said' = said \cup {record}
        /\ faults' = IF c.triggers /\ ~c.consent THEN faults \cup {"call"} ELSE faults
  /\ changes' = changes + 1
  /\ UNCHANGED <<copy, peer, consumer, saved, items, losses>>

(* The consumer continues from its iterator, or from its last sequence number. *)
Read ==
  /\ Runs(1)
  /\ LET last == consumer.last
         hasIterator == consumer.epoch = cluster[1].epoch \/ "keepsIterators" \in Mut
         hasNumber == \/ \E r \in Records(1) : r.stream = last.stream /\ r.position = last.position
                      \/ "acceptsAnyNumber" \in Mut
     IN /\ last = NoRecord \/ hasIterator \/ hasNumber
        /\ faults' = IF last \in Records(1) \cup {NoRecord} THEN faults ELSE faults \cup {"read"}
  /\ \E r \in Records(1) \cup {consumer.last} : consumer' = [epoch |-> cluster[1].epoch, last |-> r]
  /\ UNCHANGED <<cluster, copy, peer, saved, said, changes, items, losses>>

PutItem ==
  /\ Runs(1) /\ items < MaxItems
  /\ cluster[1].replica = "member" \/ "outdatedTakesWrites" \in Mut
  /\ Set(1, [cluster[1] EXCEPT !.items = @ \cup {items + 1}])
  /\ items' = items + 1
  /\ UNCHANGED <<copy, peer, consumer, saved, said, faults, changes, losses>>

PutItemAtPeer ==
  /\ items < MaxItems
  /\ peer' = [peer EXCEPT !.items = @ \cup {items + 1}]
  /\ items' = items + 1
  /\ UNCHANGED <<cluster, copy, consumer, saved, said, faults, changes, losses>>

-----------------------------------------------------------------------------
(* Replication *)

(* A stored run that the region has not recorded shows that it is a copy. *)
Identify ==
  /\ Runs(1)
  /\ LET c == cluster[1]
     IN IF c.witnessed /\ peer.run \notin c.runs /\ "ignoresWitness" \notin Mut
        THEN Set(1, [c EXCEPT !.phase = "stopped"]) /\ UNCHANGED peer
        ELSE Set(1, [c EXCEPT !.witnessed = TRUE]) /\ peer' = [peer EXCEPT !.run = c.run]
  /\ UNCHANGED <<copy, consumer, saved, said, faults, changes, items, losses>>

Linked == Runs(1) /\ cluster[1].replica = "member" /\ peer.run = cluster[1].run

(* The peer never sends again what the region has confirmed. *)
Replicate ==
  /\ Linked
  /\ Set(1, [cluster[1] EXCEPT !.items = @ \cup (peer.items \ peer.confirmed)])
  /\ peer' = [peer EXCEPT !.items = @ \cup cluster[1].items, !.confirmed = peer.items]
  /\ UNCHANGED <<copy, consumer, saved, said, faults, changes, items, losses>>

SaveUnsent ==
  /\ Runs(1) /\ cluster[1].replica = "outdated" /\ peer.run = cluster[1].run
  /\ saved' = IF "dropsUnsent" \in Mut THEN saved ELSE saved \cup (cluster[1].items \ peer.items)
  /\ Set(1, [cluster[1] EXCEPT !.replica = "saved"])
  /\ UNCHANGED <<copy, peer, consumer, said, faults, changes, items, losses>>

Rejoin ==
  /\ Runs(1) /\ cluster[1].replica = "saved"
  /\ Set(1, [cluster[1] EXCEPT !.replica = "member", !.items = peer.items])
  /\ faults' = IF cluster[1].items \subseteq peer.items \cup saved THEN faults
               ELSE faults \cup {"loss"}
  /\ UNCHANGED <<copy, peer, consumer, saved, said, changes, items, losses>>

-----------------------------------------------------------------------------
(* Copies and recoveries *)

Started(c, run) == [c EXCEPT !.run = run, !.runs = @ \cup {run}]

(* The cluster is stopped for the copying, so it continues with another run. *)
Copy ==
  /\ copy = Off /\ Runs(1) /\ losses = 0
  /\ copy' = cluster[1]
  /\ Set(1, Started(cluster[1], 1))
  /\ UNCHANGED <<peer, consumer, saved, said, faults, changes, items, losses>>

StartCopy(p) ==
  /\ copy # Off /\ losses < MaxLosses
  /\ Set(p, [Started(copy, Fresh) EXCEPT
               !.phase = IF Snapshots \/ "runsOnCopy" \in Mut THEN "running" ELSE "stopped",
               !.consent = FALSE])
  /\ losses' = losses + 1
  /\ UNCHANGED <<copy, peer, consumer, saved, said, faults, changes, items>>

Fork(p) ==
  /\ cluster[p].phase = "stopped"
  /\ Set(p, [cluster[p] EXCEPT
               !.phase = "pending", !.reason = "fork",
               !.epoch = IF "countsEpochs" \in Mut THEN @ + 1 ELSE cluster[p].run])
  /\ UNCHANGED <<copy, peer, consumer, saved, said, faults, changes, items, losses>>

(* Keeps any prefix of the log, and any of the items. *)
Recover ==
  /\ Runs(1) /\ losses < MaxLosses
  /\ \E kept \in 0..Len(cluster[1].log), left \in SUBSET cluster[1].items :
       Set(1, [Started(cluster[1], Fresh) EXCEPT
                 !.phase = "pending", !.reason = "recovery", !.epoch = Fresh, !.consent = FALSE,
                 !.log = SubSeq(@, 1, kept), !.items = left,
                 !.next = IF "reusesSlots" \in Mut THEN kept + 1 ELSE Fresh * (MaxChanges + 1)])
  /\ losses' = losses + 1
  /\ UNCHANGED <<copy, peer, consumer, saved, said, faults, changes, items>>

ApplyChanges(p) ==
  /\ cluster[p].phase = "pending"
  /\ LET c == cluster[p]
     IN Set(p, [c EXCEPT
          !.phase = "changed",
          !.stream = IF c.reason = "recovery" \/ "keepsStream" \in Mut THEN @ ELSE c.epoch,
          !.timeline = IF "keepsTimeline" \in Mut THEN @ ELSE c.epoch,
          !.triggers = @ /\ "keepsTriggers" \in Mut,
          !.replica = IF "staysMember" \in Mut THEN @ ELSE "outdated",
          !.witnessed = FALSE])
  /\ UNCHANGED <<copy, peer, consumer, saved, said, faults, changes, items, losses>>

Begin(p) ==
  /\ cluster[p].phase = "changed" \/ (cluster[p].phase = "pending" /\ "servesPending" \in Mut)
  /\ Set(p, [cluster[p] EXCEPT !.phase = "running"])
  /\ UNCHANGED <<copy, peer, consumer, saved, said, faults, changes, items, losses>>

Next == \/ \E p \in Places : Change(p) \/ StartCopy(p) \/ Fork(p) \/ ApplyChanges(p) \/ Begin(p)
        \/ Read \/ PutItem \/ PutItemAtPeer
        \/ Identify \/ Replicate \/ SaveUnsent \/ Rejoin
        \/ Copy \/ Recover

Spec == Init /\ [][Next]_vars

-----------------------------------------------------------------------------
(* No sequence number of a stream stands for two changes. *)
OneMeaning == \A a, b \in said : a.stream = b.stream /\ a.position = b.position => a = b

(* No position in a timeline of the archive stands for two changes. *)
OneHistory == \A a, b \in said : a.timeline = b.timeline /\ a.position = b.position => a = b

(* A consumer that has read an abandoned change cannot continue. *)
NobodyMisled == "read" \notin faults

(* A copy calls no function by itself. *)
CopyIsSilent == "call" \notin faults

(* A replica that is linked to its peer has everything that it has confirmed. *)
NothingForgotten == Linked => peer.confirmed \subseteq cluster[1].items

(* Each item of an outdated replica is at the peer or saved. *)
NoSilentLoss == "loss" \notin faults
=============================================================================
