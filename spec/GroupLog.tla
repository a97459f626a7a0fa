------------------------------ MODULE GroupLog ------------------------------
(* One replication group: pipelined Multi-Paxos with storage and log          *)
(* replicas, leases based on support epochs, reconfiguration through the log, *)
(* archiving, truncation, crashes, disk loss and leadership transfer.         *)
(*                                                                            *)
(* Messages may be delayed, duplicated or lost. The model records which       *)
(* messages were sent (promised, prop, votes), and a receiver may use any     *)
(* subset. Each action makes one durable write before it sends a message.     *)
(* README.md lists what the model omits.                                      *)
EXTENDS Naturals, Integers, FiniteSets, Sequences, TLC

CONSTANTS
  Storage,    \* nodes with a storage replica: they apply entries and may lead
  LogOnly,    \* nodes with a log replica: they only vote and keep the log
  Leaders,    \* the owner of each ballot; ballots (round, node) are numbered
              \* in ascending order, and Leaders[b] owns ballot b
  Cfgs,       \* the possible configurations; the first is in force at slot 1
  MaxSlot, Window,               \* number of slots; maximum slots in flight per leader
  MaxArch,                       \* maximum archived slots; 0 also disables truncation
  MaxEpoch,                      \* maximum support epochs per pair of nodes
  MaxCrash, MaxLoss,             \* maximum crashes; maximum lost disks
  Handover,                      \* whether leadership transfer is enabled
  Begun,                         \* the nodes that have promised each ballot in the initial state
  Mut                            \* the names of the injected bugs; see the uses of Bug

VARIABLES
  prom, acc, tr,         \* durable acceptor state: promised ballot, votes, last truncated slot
  app,                   \* learner state: the chosen prefix that each node knows
  lb,                    \* proposer state: the ballot in which a node leads or campaigns, or 0
  promised, prop, votes, \* messages sent: Promise by ballot and node; Accept and Accepted by ballot and slot
  sup, stamp,            \* support (e: active in epoch e, -e: expired); the epoch in which a ballot was adopted
  lease,                 \* the nodes that support each leader's lease, or {} for no lease
  released,              \* ballots released by a leadership transfer
  arch,                  \* the archive: a sequence of entries
  down, lost, retired,   \* nodes that have crashed, lost their disk, or been removed and wiped
  crashes,               \* crashes so far
  chosen, counted, stale \* ghosts: acknowledged entries; lowest ballot that chose each slot; whether a read was stale

acceptor == <<prom, acc, tr>>
sent     == <<promised, prop, votes>>
leases   == <<sup, stamp, lease, released>>
faults   == <<down, lost, retired, crashes>>
ghosts   == <<chosen, counted, stale>>
vars     == <<acceptor, app, lb, sent, leases, arch, faults, ghosts>>

N       == Storage \cup LogOnly
Slots   == 1..MaxSlot
Ballots == 1..Len(Leaders)
None    == [b |-> 0, v |-> 0]                 \* no vote
Bug(m)  == m \in Mut

(* Entries. A new client entry or no-op in ballot b is the number b, so       *)
(* entries from different ballots differ. The entry 100 + j installs Cfgs[j]. *)
IsCfg(v)  == v > 100
CfgOf(v)  == Cfgs[v - 100]
(* The configuration set by the latest configuration entry in a log. *)
CfgAt(log) == LET at == {i \in DOMAIN log : IsCfg(log[i])}
              IN IF at = {} THEN Cfgs[1] ELSE CfgOf(log[CHOOSE i \in at : \A k \in at : k <= i])
Maj(S, C)  == 2 * Cardinality(S \cap C) > Cardinality(C)
Quorums(C) == {Q \in SUBSET C : /\ 2 * Cardinality(Q) > Cardinality(C)
                                /\ 2 * (Cardinality(Q) - 1) <= Cardinality(C)}
OneApart(C, D) == /\ C # D /\ Cardinality(C \ D) <= 1 /\ Cardinality(D \ C) <= 1
Gone(n) == n \in lost \cup retired
Up(n)   == n \notin down /\ ~Gone(n)
Max(a, b) == IF a > b THEN a ELSE b
ChosenAt(s) == {p[2] : p \in {q \in chosen : q[1] = s}}
(* The configuration in force after all chosen entries. *)
CfgSlots == {p[1] : p \in {q \in chosen : IsCfg(q[2])}}
CfgNow   == IF CfgSlots = {} THEN Cfgs[1]
            ELSE LET s == CHOOSE t \in CfgSlots : \A u \in CfgSlots : u <= t
                 IN CfgOf(CHOOSE v \in ChosenAt(s) : IsCfg(v))

(* In the initial state, the nodes in Begun have promised each ballot in      *)
(* turn, in their first support epoch. Skipping these steps lets the search   *)
(* go deeper at the same cost.                                                *)
Begin(n) == LET B == {b \in Ballots : n \in Begun[b]}
            IN IF B = {} THEN 0 ELSE CHOOSE b \in B : \A c \in B : c <= b
Init ==
  /\ prom = [n \in N |-> Begin(n)]
  /\ acc = [n \in N |-> [s \in Slots |-> None]] /\ tr = [n \in N |-> 0]
  /\ app = [n \in N |-> <<>>]
  /\ lb = [n \in N |-> IF Begin(n) # 0 /\ n = Leaders[Begin(n)] THEN Begin(n) ELSE 0]
  /\ promised = [b \in Ballots |-> [n \in Begun[b] |-> [tr |-> 0, a |-> acc[n]]]]
  /\ prop = [b \in Ballots |-> [s \in Slots |-> 0]]
  /\ votes = [b \in Ballots |-> [s \in Slots |-> {}]]
  /\ sup = [n \in N |-> [a \in Storage |->
              IF MaxEpoch > 0 /\ n # a /\ \E b \in Ballots : n \in Begun[b] /\ a = Leaders[b] THEN 1 ELSE 0]]
  /\ stamp = [b \in Ballots |-> [n \in N |-> IF n \in Begun[b] THEN sup[n][Leaders[b]] ELSE 0]]
  /\ lease = [n \in N |-> {}] /\ released = {}
  /\ arch = <<>> /\ down = {} /\ lost = {} /\ retired = {} /\ crashes = 0
  /\ chosen = {} /\ counted = [s \in Slots |-> 0] /\ stale = FALSE

-----------------------------------------------------------------------------
(* Support and leases.                                                        *)
(*                                                                            *)
(* A node grants support to another node in numbered epochs, for all groups   *)
(* at once. It reports its current epoch when it adopts that node's ballot    *)
(* (stamp). While that epoch is active, it adopts no ballot from a third node *)
(* in this group. A leader adopts no other node's ballot while its own lease  *)
(* is valid.                                                                  *)
Given(p) == \E r \in released : Leaders[r] = Leaders[p] /\ p <= r
Bound(n) == LET e == stamp[prom[n]][n]
            IN e > 0 /\ sup[n][Leaders[prom[n]]] = e /\ ~Given(prom[n])
Blocked(n, b) ==
  /\ prom[n] # 0 /\ Leaders[prom[n]] # Leaders[b]
  /\ Bound(n) \/ (lease[n] # {} /\ ~Bug("leaderPromisesInLease"))

(* Node n grants support to node a, in a new epoch if earlier support has     *)
(* expired. Grants to nodes that neither lead nor campaign have no effect on  *)
(* this group and are omitted.                                                *)
GrantSupport(n, a) ==
  /\ Up(n) /\ n # a /\ lb[a] # 0 /\ sup[n][a] <= 0
  /\ LET e == IF Bug("revivedEpoch") THEN Max(1, -sup[n][a]) ELSE 1 - sup[n][a]
     IN e <= MaxEpoch /\ sup' = [sup EXCEPT ![n][a] = e]
  /\ UNCHANGED <<acceptor, app, lb, sent, stamp, lease, released, arch, faults, ghosts>>

(* A support epoch expires permanently, but only after every lease that       *)
(* depends on it. The leader measures from when it sent the renewal, allowing *)
(* for clock drift, and the supporter measures from when it received the      *)
(* renewal. Support also expires on crashed nodes.                            *)
SupportLapses(n, a) ==
  /\ sup[n][a] > 0 /\ ~Gone(n)
  /\ n \notin lease[a] \/ Bug("clockDrift")
  /\ sup' = [sup EXCEPT ![n][a] = -sup[n][a]]
  /\ UNCHANGED <<acceptor, app, lb, sent, stamp, lease, released, arch, faults, ghosts>>

(* Records the active support epoch that a Promise or Accepted carries. *)
Stamped(n, b) == [stamp EXCEPT ![b][n] = IF sup[n][Leaders[b]] > 0 THEN sup[n][Leaders[b]] ELSE @]

(* An acceptor confirms its ballot to the ballot's owner in the current       *)
(* support epoch, without casting a new vote.                                 *)
Affirm(n) ==
  /\ Up(n) /\ prom[n] # 0 /\ Leaders[prom[n]] # n
  /\ Stamped(n, prom[n]) # stamp /\ stamp' = Stamped(n, prom[n])
  /\ UNCHANGED <<acceptor, app, lb, sent, sup, lease, released, arch, faults, ghosts>>

(* Whether a phase 1 quorum of C reported no votes after slot upto. *)
Recovered(l, C, upto) ==
  \E Q \in Quorums(C) :
    /\ Q \subseteq DOMAIN promised[lb[l]]
    /\ \A n \in Q : LET m == promised[lb[l]][n]
                    IN m.tr <= upto /\ \A s \in Slots : s > upto => m.a[s].b = 0

(* Rule R2: the leader has applied every slot that phase 1 may have reported, *)
(* using a quorum of the configuration in force at that point. All later      *)
(* entries, including configuration changes, belong to the leader's ballot.   *)
Settled(l) == \E k \in 0..Len(app[l]) :
  Recovered(l, IF Bug("readyOldConfig") THEN Cfgs[1] ELSE CfgAt(SubSeq(app[l], 1, k)), k)

Ready(l) ==
  \/ Bug("readBeforeRecovery")
  \/ Settled(l)
  \/ /\ Bug("barrierBelowReported")       \* Raft's rule: any entry of the leader's ballot is chosen
     /\ \E s \in 1..Len(app[l]) : prop[lb[l]][s] # 0

(* The nodes that count towards a lease: the leader, and the members that     *)
(* adopted its ballot in an epoch that is still active.                       *)
Counted(l) == {n \in N : \/ n = l
                         \/ /\ sup[n][l] > 0
                            /\ stamp[lb[l]][n] = sup[n][l] \/ Bug("unstampedEpoch")}

HoldLease(l) ==
  /\ Up(l) /\ lb[l] # 0 /\ lease[l] = {} /\ l \in CfgAt(app[l]) /\ Ready(l)
  /\ \E Q \in Quorums(CfgAt(app[l])) : l \in Q /\ Q \subseteq Counted(l)
                                       /\ lease' = [lease EXCEPT ![l] = Q]
  /\ UNCHANGED <<acceptor, app, lb, sent, sup, stamp, released, arch, faults, ghosts>>

(* The lease expires on the leader's clock, or the leader releases it. *)
ReleaseLease(l) ==
  /\ lease[l] # {} /\ lease' = [lease EXCEPT ![l] = {}]
  /\ UNCHANGED <<acceptor, app, lb, sent, sup, stamp, released, arch, faults, ghosts>>

(* A read of the applied state under a lease. A correct read changes no       *)
(* state, so only stale reads are modelled as steps.                          *)
ConsistentRead(l) ==
  /\ Up(l) /\ lease[l] # {}
  /\ \E p \in chosen : p[1] > Len(app[l])
  /\ stale' = TRUE
  /\ UNCHANGED <<acceptor, app, lb, sent, leases, arch, faults, chosen, counted>>

(* A leader or candidate releases its ballot and lease and notifies the       *)
(* members, which need not wait for their support to expire. The successor    *)
(* then campaigns.                                                            *)
Transfer(l) ==
  /\ Handover /\ Up(l) /\ lb[l] # 0
  /\ released' = released \cup {lb[l]}
  /\ IF Bug("transferKeepsLease") THEN UNCHANGED <<lease, lb>>
     ELSE lease' = [lease EXCEPT ![l] = {}] /\ lb' = [lb EXCEPT ![l] = 0]
  /\ UNCHANGED <<acceptor, app, sent, sup, stamp, arch, faults, ghosts>>

-----------------------------------------------------------------------------
(* Phase 1. *)
Report(n) == [tr |-> tr[n], a |-> acc[n]]

(* The candidate makes its own promise durable before it sends Prepare, so no *)
(* ballot is used twice.                                                      *)
Prepare(l, b) ==
  /\ Up(l) /\ (l \in Storage \/ Bug("logReplicaLeads"))
  /\ Leaders[b] = l /\ prom[l] < b /\ l \in CfgAt(app[l]) /\ ~Blocked(l, b)
  /\ prom' = [prom EXCEPT ![l] = b] /\ lb' = [lb EXCEPT ![l] = b]
  /\ promised' = [promised EXCEPT ![b] = l :> Report(l)]
  /\ lease' = [lease EXCEPT ![l] = {}]
  /\ UNCHANGED <<acc, tr, app, prop, votes, sup, stamp, released, arch, faults, ghosts>>

(* A node that adopts another node's ballot stops leading. *)
StepDown(n, b) == lb' = [lb EXCEPT ![n] = IF Leaders[b] = n THEN @ ELSE 0]

Promise(n, b) ==
  /\ Up(n) /\ promised[b] # <<>> /\ prom[n] <= b /\ n \notin DOMAIN promised[b]
  /\ ~Blocked(n, b) \/ Bug("promiseDespiteSupport")
  /\ prom' = [prom EXCEPT ![n] = b]
  /\ promised' = [promised EXCEPT ![b] = @ @@ (n :> Report(n))]
  /\ stamp' = Stamped(n, b) /\ StepDown(n, b)
  /\ UNCHANGED <<acc, tr, app, prop, votes, sup, lease, released, arch, faults, ghosts>>

(* A leader that sees a higher ballot may step down before it has durably     *)
(* promised that ballot.                                                      *)
StandDown(l) ==
  /\ Up(l) /\ lb[l] # 0 /\ \E b \in Ballots : b > lb[l] /\ promised[b] # <<>>
  /\ lb' = [lb EXCEPT ![l] = 0] /\ lease' = [lease EXCEPT ![l] = {}]
  /\ UNCHANGED <<acceptor, app, sent, sup, stamp, released, arch, faults, ghosts>>

-----------------------------------------------------------------------------
(* Phase 2.                                                                   *)
(*                                                                            *)
(* A leader always proposes in its first free slot, so it leaves no holes.    *)
InFlight(l) == {s \in Slots : s > Len(app[l]) /\ prop[lb[l]][s] # 0}
Free(l)     == CHOOSE s \in 1..(MaxSlot + 1) :
                 /\ s > Len(app[l]) /\ s \notin InFlight(l)
                 /\ \A t \in (Len(app[l]) + 1)..(s - 1) : t \in InFlight(l)
CanPropose(l) ==
  /\ Up(l) /\ lb[l] # 0 /\ l \in CfgAt(app[l])
  /\ Free(l) <= MaxSlot /\ Free(l) <= Len(app[l]) + Window
  (* Rule R6: propose nothing after a pending configuration entry. *)
  /\ \/ \A t \in InFlight(l) : ~IsCfg(prop[lb[l]][t])
     \/ Bug("proposePastConfig")

(* Whether the promises of quorum Q can be used for slot s. Rule R4: a        *)
(* truncated slot is not empty, so it must be learned instead of proposed.    *)
Phase1(l, Q, s) ==
  LET b == lb[l] IN
  /\ Q \subseteq DOMAIN promised[b]
  /\ \A n \in Q : promised[b][n].tr < s \/ Bug("truncatedIsEmpty")
Reported(l, Q, s) == {promised[lb[l]][n].a[s] : n \in Q} \ {None}
Votes(R)          == {a \in R : a.b > 0}
Highest(R) == IF Bug("lowestBallot") THEN CHOOSE a \in R : \A c \in R : a.b <= c.b
              ELSE CHOOSE a \in R : \A c \in R : c.b <= a.b

Put(l, s, v) == prop' = [prop EXCEPT ![lb[l]][s] = v]

(* The values that phase 1 allows in a slot: the reported value with the      *)
(* highest ballot, or a new value if none was reported.                       *)
Allowed(l, s) ==
  (IF Settled(l) THEN {lb[l]} ELSE {}) \cup
  {LET R == Votes(Reported(l, Q, s))
   IN IF R = {} \/ Bug("skipReproposal") THEN lb[l] ELSE Highest(R).v :
     Q \in {C \in Quorums(CfgAt(app[l])) : Phase1(l, C, s)}}

Propose(l) ==
  /\ CanPropose(l)
  /\ \E v \in Allowed(l, Free(l)) : Put(l, Free(l), v)
  /\ UNCHANGED <<acceptor, app, lb, promised, votes, leases, arch, faults, ghosts>>

(* Adds, removes or replaces one member. Rule R7: all earlier slots must be   *)
(* chosen, so that a re-proposed change follows the same configuration. Rule  *)
(* R8: a joining member must have promised this ballot, so that no lower      *)
(* ballot can obtain a quorum of the new configuration.                       *)
Reconfigure(l) ==
  LET s == Free(l)  C == CfgAt(app[l]) IN
  /\ \/ CanPropose(l) /\ (s = Len(app[l]) + 1 \/ Bug("pipelinedChange"))
     \/ Bug("secondChange") /\ Up(l) /\ lb[l] # 0 /\ s <= MaxSlot /\ s <= Len(app[l]) + Window
  /\ lb[l] \in Allowed(l, s)
  /\ \E j \in DOMAIN Cfgs :
       /\ l \in Cfgs[j] /\ OneApart(C, Cfgs[j])
       /\ Cfgs[j] \ C \subseteq DOMAIN promised[lb[l]] \/ Bug("joinUnpromised")
       /\ Put(l, s, 100 + j)
  /\ UNCHANGED <<acceptor, app, lb, promised, votes, leases, arch, faults, ghosts>>

(* A node never votes against an entry that it knows to be chosen. *)
Accept(n, b, s) ==
  /\ Up(n) /\ prop[b][s] # 0 /\ tr[n] < s /\ n \notin votes[b][s]
  /\ IF s > Len(app[n]) THEN TRUE ELSE prop[b][s] = app[n][s]
  /\ prom[n] <= b \/ Bug("acceptBelowPromise")
  /\ ~Blocked(n, b)
  /\ prom' = [prom EXCEPT ![n] = Max(@, b)]
  /\ acc' = [acc EXCEPT ![n][s] = [b |-> b, v |-> prop[b][s]]]
  /\ votes' = [votes EXCEPT ![b][s] = @ \cup {n}]
  /\ stamp' = Stamped(n, b) /\ StepDown(n, b)
  /\ UNCHANGED <<tr, app, promised, prop, sup, lease, released, arch, faults, ghosts>>

(* Only votes from members of the slot's configuration count. *)
IsChosen(l, b, s) ==
  LET C == CfgAt(app[l])  V == votes[b][s] IN
  CASE Bug("oneAck")          -> V \cap C # {}
    [] Bug("foreignAck")      -> 2 * Cardinality(V) > Cardinality(C)
    [] Bug("quorumOfOldConfig") -> Maj(V, Cfgs[1])
    [] OTHER                  -> Maj(V, C)

(* The leader has a quorum of votes, applies the entry and may respond to the *)
(* client. Rule R3: choosing a configuration entry ends the current lease.    *)
Choose(l) ==
  LET b == lb[l]  s == Len(app[l]) + 1 IN
  /\ Up(l) /\ b # 0 /\ s <= MaxSlot /\ prop[b][s] # 0 /\ IsChosen(l, b, s)
  /\ app' = [app EXCEPT ![l] = Append(@, prop[b][s])]
  /\ chosen' = chosen \cup {<<s, prop[b][s]>>}
  /\ counted' = [counted EXCEPT ![s] = IF @ = 0 \/ b < @ THEN b ELSE @]
  /\ lease' = IF IsCfg(prop[b][s]) /\ ~Bug("leaseAcrossReconfig") THEN [lease EXCEPT ![l] = {}] ELSE lease
  /\ UNCHANGED <<acceptor, lb, sent, sup, stamp, released, arch, faults, stale>>

-----------------------------------------------------------------------------
(* Learning, archiving and truncation.                                        *)
(*                                                                            *)
(* A storage replica's store contains the entries that it has truncated.      *)
Holds(n, p)  == ~Gone(n) /\ IF tr[n] < p[1] THEN acc[n][p[1]].v = p[2] ELSE n \in Storage
Archived(p)  == Len(arch) >= p[1] /\ arch[p[1]] = p[2]

(* A node learns a chosen entry from the archive or from another node.        *)
(* Learning is not a vote. A log replica fetches any missing entry, while a   *)
(* storage replica applies entries in slot order. Rule R8: an entry is        *)
(* announced in the ballot that chose it. A leader with a lower ballot must   *)
(* therefore step down first, and a log replica adopts the higher ballot.     *)
Learn(n, p) ==
  /\ Up(n) /\ p \in chosen /\ (Archived(p) \/ \E k \in N : Up(k) /\ Holds(k, p))
  /\ IF lb[n] = 0 \/ Bug("leaderLearns") THEN TRUE ELSE lb[n] >= counted[p[1]]
  /\ IF n \in Storage \/ prom[n] >= counted[p[1]] THEN TRUE ELSE ~Blocked(n, counted[p[1]])
  /\ prom' = IF n \in Storage THEN prom ELSE [prom EXCEPT ![n] = Max(@, counted[p[1]])]
  /\ IF n \in Storage THEN p[1] = Len(app[n]) + 1 ELSE tr[n] < p[1] /\ ~Holds(n, p)
  /\ LET v == IF Bug("learnOwnVote") /\ acc[n][p[1]].b > 0 THEN acc[n][p[1]].v ELSE p[2] IN
     /\ app' = IF n \in Storage THEN [app EXCEPT ![n] = Append(@, v)] ELSE app
     /\ acc' = IF tr[n] < p[1] THEN [acc EXCEPT ![n][p[1]].v = v] ELSE acc
  /\ UNCHANGED <<tr, lb, sent, leases, arch, faults, ghosts>>

Archive(n) ==
  LET s == Len(arch) + 1 IN
  /\ Up(n) /\ n \in Storage /\ s <= MaxArch
  /\ \/ Len(app[n]) >= s /\ arch' = Append(arch, app[n][s])
     \/ Bug("archiveUnchosen") /\ acc[n][s].b > 0 /\ arch' = Append(arch, acc[n][s].v)
  /\ UNCHANGED <<acceptor, app, lb, sent, leases, faults, ghosts>>

(* A storage replica truncates entries that are durable in its store. A log   *)
(* replica truncates entries that are archived.                               *)
Truncate(n) ==
  LET s == tr[n] + 1 IN
  /\ Up(n) /\ s <= MaxSlot /\ MaxArch > 0
  /\ \/ s <= Len(arch) /\ n \notin Storage
     \/ n \in Storage /\ s <= Len(app[n])
     \/ Bug("truncateUnarchived") /\ n \notin Storage /\ acc[n][s].v # 0
  /\ tr' = [tr EXCEPT ![n] = s] /\ acc' = [acc EXCEPT ![n][s] = None]
  /\ UNCHANGED <<prom, app, lb, sent, leases, arch, faults, ghosts>>

(* A removed member wipes its disk only after the archive or a quorum of the  *)
(* new configuration has every entry up to its removal.                       *)
Retire(n) ==
  /\ Up(n) /\ n \notin CfgNow /\ \E j \in DOMAIN Cfgs : n \in Cfgs[j] /\ CfgSlots # {}
  /\ \/ Bug("retireEarly")
     \/ \A p \in chosen : (\E t \in CfgSlots : p[1] <= t) =>
          Archived(p) \/ Maj({k \in N : Holds(k, p)}, CfgNow)
  /\ retired' = retired \cup {n}
  /\ lb' = [lb EXCEPT ![n] = 0] /\ lease' = [lease EXCEPT ![n] = {}]
  /\ UNCHANGED <<acceptor, app, sent, sup, stamp, released, arch, down, lost, crashes, ghosts>>

-----------------------------------------------------------------------------
(* Faults.                                                                    *)
(*                                                                            *)
(* A crash loses leadership, the lease and any applied state that was not     *)
(* flushed. Truncated entries have always been flushed.                       *)
Crash(n) ==
  /\ Up(n) /\ crashes < MaxCrash
  /\ crashes' = crashes + 1 /\ down' = down \cup {n}
  /\ lb' = [lb EXCEPT ![n] = 0] /\ lease' = [lease EXCEPT ![n] = {}]
  /\ \E k \in {Len(app[n])} \cup (IF n \in Storage THEN {tr[n]} ELSE {}) : app' = [app EXCEPT ![n] = SubSeq(@, 1, k)]
  /\ prom' = IF Bug("promiseNotDurable") THEN [prom EXCEPT ![n] = 0] ELSE prom
  /\ acc' = IF Bug("acceptNotDurable") THEN [acc EXCEPT ![n] = [s \in Slots |-> None]] ELSE acc
  /\ UNCHANGED <<tr, sent, sup, stamp, released, arch, lost, retired, ghosts>>

(* Rule R1: a restarted node waits for its earlier support to expire before   *)
(* it votes. It never reuses an epoch.                                        *)
Restart(n) ==
  /\ n \in down /\ down' = down \ {n}
  /\ \/ \A a \in Storage : sup[n][a] <= 0
     \/ Bug("supportForgotten")
  /\ sup' = CASE Bug("supportForgotten") -> [sup EXCEPT ![n] = [a \in Storage |-> IF @[a] > 0 THEN -@[a] ELSE @[a]]]
              [] Bug("epochReused")      -> [sup EXCEPT ![n] = [a \in Storage |-> 0]]
              [] OTHER                   -> sup
  /\ UNCHANGED <<acceptor, app, lb, sent, stamp, lease, released, arch, lost, retired, crashes, ghosts>>

(* Rule R5: a node that loses its disk never votes again under its old        *)
(* identity. Its replacement is a different member of N.                      *)
DiskLoss(n) ==
  /\ Up(n) /\ Cardinality(lost) < MaxLoss
  /\ IF Bug("wipedDiskRejoins")
     THEN /\ crashes < MaxCrash /\ crashes' = crashes + 1 /\ UNCHANGED lost
          /\ prom' = [prom EXCEPT ![n] = 0] /\ tr' = [tr EXCEPT ![n] = 0]
          /\ acc' = [acc EXCEPT ![n] = [s \in Slots |-> None]] /\ app' = [app EXCEPT ![n] = <<>>]
     ELSE lost' = lost \cup {n} /\ UNCHANGED <<acceptor, app, crashes>>
  /\ lb' = [lb EXCEPT ![n] = 0] /\ lease' = [lease EXCEPT ![n] = {}]
  /\ UNCHANGED <<sent, sup, stamp, released, arch, down, retired, ghosts>>

Next ==
  \/ \E n \in N :
       \/ \E b \in Ballots : Prepare(n, b) \/ Promise(n, b) \/ \E s \in Slots : Accept(n, b, s)
       \/ Propose(n) \/ Reconfigure(n) \/ Choose(n) \/ \E p \in chosen : Learn(n, p)
       \/ HoldLease(n) \/ ReleaseLease(n) \/ Affirm(n) \/ ConsistentRead(n) \/ Transfer(n)
       \/ StandDown(n)
       \/ \E a \in Storage : GrantSupport(n, a) \/ SupportLapses(n, a)
       \/ Archive(n) \/ Truncate(n) \/ Retire(n) \/ Crash(n) \/ Restart(n) \/ DiskLoss(n)
Spec == Init /\ [][Next]_vars

-----------------------------------------------------------------------------
(* Invariants. *)
Agreement    == \A p, q \in chosen : p[1] = q[1] => p[2] = q[2]
(* The applied state and the archive are prefixes of the chosen log. *)
AppliedIsChosen == /\ \A n \in N : \A i \in DOMAIN app[n] : <<i, app[n][i]>> \in chosen
                   /\ \A i \in DOMAIN arch : <<i, arch[i]>> \in chosen
OneHolder    == \A l, k \in N : lease[l] # {} /\ lease[k] # {} => l = k
NoStaleRead  == ~stale
(* Once a leader has recovered, it has applied every entry that a lower       *)
(* ballot has chosen.                                                         *)
NothingHides == \A l \in N : \A p \in chosen :
                  p[1] > Len(app[l]) /\ counted[p[1]] < lb[l] => ~Settled(l)
OnlyStorageLeads == \A n \in N : lb[n] # 0 => n \in Storage
(* An acknowledged entry is archived or on two disks, one of which may be     *)
(* lost.                                                                      *)
Durable      == \A p \in chosen : \/ Archived(p)
                                  \/ Cardinality({n \in N : Holds(n, p)} \cup lost) >= 2
(* A node keeps each vote until the entry is archived or in its own store. *)
LogIsKept    == \A b \in Ballots, s \in Slots : \A n \in votes[b][s] :
                  Gone(n) \/ acc[n][s].b >= b
                    \/ (s <= tr[n] /\ (s <= Len(arch) \/ n \in Storage))
(* Consecutive configurations differ by one member. *)
ConfigChain  == \A s \in CfgSlots : \A v \in ChosenAt(s) :
                  LET before == {t \in CfgSlots : t < s} IN
                  LET C == IF before = {} THEN {Cfgs[1]}
                           ELSE LET t == CHOOSE u \in before : \A w \in before : w <= u
                                IN {CfgOf(x) : x \in {y \in ChosenAt(t) : IsCfg(y)}}
                  IN IsCfg(v) => \A D \in C : OneApart(D, CfgOf(v))
=============================================================================
