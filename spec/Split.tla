------------------------------- MODULE Split -------------------------------
(* Splitting a replication group with a log entry.                            *)
(*                                                                            *)
(* The split is the parent's last entry. Two children continue from the next  *)
(* slot, with the same members and stored items. The children never interact  *)
(* and each key moves to only one of them, so the model has one child.        *)
(*                                                                            *)
(* Each group follows the protocol of GroupLog.tla with one entry in flight.  *)
(* Messages may be delayed, duplicated or lost. README.md lists what the      *)
(* model omits.                                                               *)
EXTENDS Naturals, FiniteSets, Sequences, TLC

CONSTANTS
  Leaders,    \* the owner of each ballot, in ballot order
  Log,        \* the parent's entries that every node has applied in the initial state
  Begun,      \* the nodes that have promised each of the parent's ballots in the initial state
  Tried,      \* whether each quorum in Begun has also voted for the split in the next slot
  Elections,  \* the groups in which further elections may occur
  MaxSlot, MaxCrash,
  Swaps,      \* whether node 4 may replace node 3
  Freed,      \* whether the parent's log may be truncated, so that a lagging node needs a snapshot
  Mut         \* the names of the injected bugs; see the uses of Bug

VARIABLES
  prom, acc,             \* durable, per group and node: promised ballot; ballot of the vote in each slot
  app,                   \* per group and node: the applied entries. The child's sequence starts with the
                         \* parent's entries, and is empty if the node has no replica of the child
  item,                  \* per node: the last slot of either group that is reflected in the stored items
  stored,                \* nodes that have durably applied the split
  gone,                  \* nodes that have deleted their parent replica
  lb,                    \* per group and node: the ballot in which the node leads or campaigns, or 0
  claim,                 \* per node: the ballot in which it got the split chosen, until it applies the split
  bound,                 \* per group: nodes that have reported an active support epoch to their ballot's owner
  promised, prop, votes, \* messages sent, per group and ballot: Promise, Accept, Accepted
  chosen, crashes,       \* chosen entries, which may have been acknowledged; crashes so far
  lent                   \* injected bugs only: nodes that the child's first leader counts even if they are not bound

acceptor == <<prom, acc>>
replicas == <<app, item, stored, gone>>
office   == <<lb, claim>>
sent     == <<promised, prop, votes>>
ghosts   == <<chosen, crashes, lent>>
vars     == <<acceptor, replicas, office, bound, sent, ghosts>>

P == 1  C == 2  G == {P, C}                   \* the parent; the child
Slots   == 1..MaxSlot
Ballots == 1..Len(Leaders)
Bug(m)  == m \in Mut
Max(S)  == CHOOSE x \in S : \A y \in S : y <= x

(* Entries. A new entry in ballot b is b in the parent and 10 + b in the      *)
(* child. The entry 100 + b is a split first proposed in ballot b, and keeps  *)
(* that number when it is re-proposed. The entry 50 is a transaction's lock,  *)
(* and 60 + b is the Finish that releases it. The entries 200 + b and 210 + b *)
(* replace node 3 with node 4.                                                *)
IsLock(v)   == v = 50
IsFinish(v) == v \in 61..69
IsSplit(v)  == v \in 101..109
IsSwap(v)   == v > 200
OfChild(v)  == v \in 11..19 \/ v > 210
Has(log, Is(_)) == \E i \in DOMAIN log : Is(log[i])
IsLocked(log)   == Has(log, IsLock) /\ ~Has(log, IsFinish)

N          == IF Swaps \/ Has(Log, IsSwap) THEN 1..4 ELSE 1..3
Ended(n)   == Has(app[P][n], IsSplit)         \* n's replica of the parent has applied the split
Born(n)    == app[C][n] # <<>>                \* n has a replica of the child
SplitAt(n) == CHOOSE i \in DOMAIN app[C][n] : IsSplit(app[C][n][i])
(* The child's first ballot is the ballot that first proposed the split. *)
First      == Max({0} \cup {p[2] - 100 : p \in {q \in chosen : IsSplit(q[2])}})

CfgAt(log) == IF Has(log, IsSwap) THEN {1, 2, 4} ELSE {1, 2, 3}
CfgNow(g)  == IF \E p \in chosen : IsSwap(p[2]) /\ (g = P => ~OfChild(p[2])) THEN {1, 2, 4} ELSE {1, 2, 3}
Maj(S, M)  == 2 * Cardinality(S \cap M) > Cardinality(M)
NoVote     == [s \in Slots |-> 0]

(* In the initial state, ballots are already promised and the split may       *)
(* already be proposed. This lets the search go deeper at the same cost.      *)
Begin(n) == Max({0} \cup {b \in Ballots : n \in Begun[b]})
Leads(n) == Begin(n) # 0 /\ Leaders[Begin(n)] = n
Init ==
  LET next  == Len(Log) + 1
      first == CHOOSE b \in Ballots : Begun[b] # {} /\ \A a \in 1..(b - 1) : Begun[a] = {}
      Did(b, s) == IF s < next THEN b = first ELSE s = next /\ Tried /\ Maj(Begun[b], CfgAt(Log))
      Votes(n, b) == [s \in Slots |-> Max({0} \cup {a \in 1..b : n \in Begun[a] /\ Did(a, s)})] IN
  /\ prom = [g \in G |-> [n \in N |-> IF g = P THEN Begin(n) ELSE 0]]
  /\ acc = [g \in G |-> [n \in N |-> IF g = P THEN Votes(n, Len(Leaders)) ELSE NoVote]]
  /\ app = [g \in G |-> [n \in N |-> IF g = P THEN Log ELSE <<>>]]
  /\ item = [n \in N |-> Len(Log)] /\ stored = {} /\ gone = {}
  /\ lb = [g \in G |-> [n \in N |-> IF g = P /\ Leads(n) THEN Begin(n) ELSE 0]] /\ claim = [n \in N |-> 0]
  /\ bound = [g \in G |-> {n \in N : g = P /\ Begin(n) # 0 /\ ~Leads(n)}]
  /\ promised = [g \in G |-> [b \in Ballots |-> IF g = P THEN [n \in Begun[b] |-> Votes(n, b - 1)] ELSE <<>>]]
  /\ prop = [g \in G |-> [b \in Ballots |-> [s \in Slots |->
               IF g = C \/ ~Did(b, s) THEN 0 ELSE IF s < next THEN Log[s] ELSE 100 + first]]]
  /\ votes = [g \in G |-> [b \in Ballots |-> [s \in Slots |-> IF g = P /\ Did(b, s) THEN Begun[b] ELSE {}]]]
  /\ chosen = {<<s, Log[s]>> : s \in DOMAIN Log} /\ crashes = 0 /\ lent = {}

-----------------------------------------------------------------------------
(* Support and leases.                                                        *)
(*                                                                            *)
(* A node participates in the child only if it has a replica. After applying  *)
(* the split, a node keeps voting in the parent so that lagging nodes can     *)
(* catch up.                                                                  *)
Works(g, n) == IF g = P THEN n \notin gone /\ ~(Ended(n) /\ Bug("leavesParent")) ELSE Born(n)

(* Rule R2, using only this group's configurations. The child's first         *)
(* configuration is the one in force at the split.                            *)
Settled(g, l) ==
  LET told == promised[g][lb[g][l]]  log == app[g][l] IN
  \E k \in (IF g = P \/ Bug("oldMembers") THEN 0 ELSE SplitAt(l))..Len(log) :
    Maj({n \in DOMAIN told : \A s \in Slots : s > k => told[n][s] = 0}, CfgAt(SubSeq(log, 1, k)))

Counted(g, l) == {l} \cup {n \in bound[g] : prom[g][n] = lb[g][l]}
                     \cup (IF g = C /\ lent # {} /\ lb[C][l] = First THEN lent ELSE {})

(* Whether l may serve consistent reads as the leader of g. A leader holds a  *)
(* lease whenever it can. The parent's lease ends in the step in which the    *)
(* split is chosen, before any other node learns of the split.                *)
Holds(g, l) ==
  /\ lb[g][l] # 0 /\ Works(g, l) /\ l \in CfgAt(app[g][l])
  /\ g = P => \/ ~Ended(l) /\ (claim[l] = 0 \/ Bug("followersFirst"))
              \/ Bug("leaseOutlives")
  /\ Maj(Counted(g, l), CfgAt(app[g][l])) /\ Settled(g, l)

Blocked(g, n, b) ==
  /\ prom[g][n] # 0 /\ Leaders[prom[g][n]] # Leaders[b]
  /\ n \in bound[g] \/ Holds(g, n)
  /\ ~(g = C /\ Bug("ignoresSupport"))

(* Support between two nodes covers all groups. It outlasts the leases that   *)
(* depend on it, so those leases have ended by the time it expires.           *)
SupportLapses(n, a) ==
  LET On(g) == n \in bound[g] /\ Leaders[prom[g][n]] = a IN
  /\ \E g \in G : On(g)
  /\ bound' = [g \in G |-> IF On(g) THEN bound[g] \ {n} ELSE bound[g]] /\ lent' = lent \ {n}
  /\ UNCHANGED <<acceptor, replicas, office, sent, chosen, crashes>>

(* Whether node a, which owns the child's first ballot, leads the child or    *)
(* may still inherit it.                                                      *)
MayLead(a) == \/ lb[C][a] = First
              \/ claim[a] = First
              \/ lb[P][a] = First /\ ~Ended(a)

(* A member reports its current support epoch to its ballot's owner. In the   *)
(* child, the member is not bound until it does so. The owner may not have a  *)
(* replica of the child yet.                                                  *)
Affirm(g, n) ==
  LET b == prom[g][n] IN
  /\ b # 0 /\ Works(g, n) /\ n \notin bound[g] /\ Leaders[b] # n
  /\ lb[g][Leaders[b]] = b \/ (g = C /\ b = First /\ MayLead(Leaders[b]))
  /\ bound' = [bound EXCEPT ![g] = @ \cup {n}]
  /\ UNCHANGED <<acceptor, replicas, office, sent, ghosts>>

(* Node n has sent a LeaderProbe to the owner of the child's first ballot and *)
(* receives Resign. A response that the owner sent while it had no replica of *)
(* either group may arrive late.                                              *)
Resign(n) ==
  LET a == Leaders[First] IN
  /\ First # 0 /\ n \in bound[C] /\ prom[C][n] = First
  /\ ~MayLead(a) \/ a \in gone \/ (Bug("speaksForChild") /\ ~Born(a))
  /\ bound' = [bound EXCEPT ![C] = @ \ {n}] /\ lent' = IF MayLead(a) THEN lent \cup {n} ELSE lent
  /\ UNCHANGED <<acceptor, replicas, office, sent, chosen, crashes>>

(* Node n stops leading the groups in S, so its ballots there bind no node. *)
Leave(S, n) ==
  LET On(g) == g \in S /\ lb[g][n] # 0 IN
  /\ lb' = [g \in G |-> IF On(g) THEN [lb[g] EXCEPT ![n] = 0] ELSE lb[g]]
  /\ promised' = [g \in G |-> IF On(g) THEN [promised[g] EXCEPT ![lb[g][n]] = <<>>] ELSE promised[g]]
  /\ votes' = [g \in G |-> IF On(g) THEN [votes[g] EXCEPT ![lb[g][n]] = [s \in Slots |-> {}]] ELSE votes[g]]
  /\ bound' = [g \in G |-> IF On(g) THEN {m \in bound[g] : prom[g][m] # lb[g][n]} ELSE bound[g]]

(* A leader sees a higher ballot and steps down. *)
StandDown(g, l) ==
  /\ lb[g][l] # 0 /\ \E b \in Ballots : b > lb[g][l] /\ promised[g][b] # <<>>
  /\ Leave({g}, l)
  /\ UNCHANGED <<acceptor, replicas, claim, prop, ghosts>>

-----------------------------------------------------------------------------
(* Phase 1.                                                                   *)
(*                                                                            *)
(* Injected bug: a node that adopts another ballot despite its support still  *)
(* counts towards the lease.                                                  *)
Unheeded(g, n) == IF Bug("ignoresSupport") /\ g = C /\ n \in bound[C] THEN lent \cup {n} ELSE lent

Prepare(g, l, b) ==
  /\ g \in Elections /\ Leaders[b] = l /\ Works(g, l) /\ l \in CfgAt(app[g][l])
  /\ lb[g][l] = 0 /\ prom[g][l] < b /\ ~Blocked(g, l, b)
  /\ prom' = [prom EXCEPT ![g][l] = b] /\ lb' = [lb EXCEPT ![g][l] = b]
  /\ promised' = [promised EXCEPT ![g][b] = l :> acc[g][l]]
  /\ bound' = [bound EXCEPT ![g] = @ \ {l}] /\ lent' = Unheeded(g, l)
  /\ UNCHANGED <<acc, replicas, claim, prop, votes, chosen, crashes>>

(* Node n adopts ballot b. A leader must step down first. *)
Takes(g, n, b) ==
  /\ Works(g, n) \/ (g = C /\ Bug("answersEmpty"))
  /\ lb[g][n] = 0 /\ prom[g][n] <= b /\ ~Blocked(g, n, b)
  /\ prom' = [prom EXCEPT ![g][n] = b]
  /\ bound' = [bound EXCEPT ![g] = IF lb[g][Leaders[b]] = b THEN @ \cup {n} ELSE @ \ {n}]
  /\ lent' = IF prom[g][n] = b THEN lent ELSE Unheeded(g, n)

Promise(g, n, b) ==
  /\ promised[g][b] # <<>> /\ n \notin DOMAIN promised[g][b] /\ Takes(g, n, b)
  /\ promised' = [promised EXCEPT ![g][b] = @ @@ (n :> acc[g][n])]
  /\ UNCHANGED <<acc, replicas, office, prop, votes, chosen, crashes>>

-----------------------------------------------------------------------------
(* Phase 2.                                                                   *)
(*                                                                            *)
(* The new entries that a leader may propose. A split must wait until no lock *)
(* is held.                                                                   *)
Own(g, l) ==
  LET b == lb[g][l] IN
  CASE g = C                -> {10 + b}
    [] ~IsLocked(app[P][l]) -> {b, 100 + b}
    [] OTHER                -> {60 + b} \cup (IF Bug("splitsLocked") THEN {100 + b} ELSE {})

(* The values that phase 1 allows in a slot: the reported value with the      *)
(* highest ballot, or a new value if none was reported.                       *)
Allowed(g, l, s) ==
  LET b == lb[g][l]  told == promised[g][b]  log == app[g][l]
      swap == IF Swaps /\ ~Has(log, IsSwap) /\ 4 \in DOMAIN told THEN {IF g = P THEN 200 + b ELSE 210 + b} ELSE {}
  IN (IF Settled(g, l) THEN Own(g, l) \cup swap ELSE {}) \cup
     UNION {LET h == Max({told[n][s] : n \in Q}) IN IF h = 0 THEN Own(g, l) ELSE {prop[g][h][s]} :
            Q \in {R \in SUBSET DOMAIN told : Maj(R, CfgAt(log))}}

(* Only one entry is in flight. A split or configuration change is therefore  *)
(* proposed only after all earlier slots are chosen, and nothing follows it   *)
(* while it is pending.                                                       *)
Propose(g, l) ==
  LET b == lb[g][l]  next == Len(app[g][l]) + 1
      s == IF Bug("pastSplit") /\ g = P /\ next < MaxSlot /\ IsSplit(prop[P][b][next]) THEN next + 1 ELSE next IN
  /\ b # 0 /\ s <= MaxSlot /\ Works(g, l) /\ (g = P => ~Ended(l) /\ claim[l] = 0) /\ prop[g][b][s] = 0
  /\ \E v \in Allowed(g, l, s) : prop' = [prop EXCEPT ![g][b][s] = v]
  /\ acc' = [acc EXCEPT ![g][l][s] = b] /\ votes' = [votes EXCEPT ![g][b][s] = {l}]
  /\ UNCHANGED <<prom, replicas, office, bound, promised, ghosts>>

Accept(g, n, b, s) ==
  /\ prop[g][b][s] # 0 /\ acc[g][n][s] # b /\ Takes(g, n, b)
  /\ acc' = [acc EXCEPT ![g][n][s] = b]
  /\ votes' = IF lb[g][Leaders[b]] = b THEN [votes EXCEPT ![g][b][s] = @ \cup {n}] ELSE votes
  /\ UNCHANGED <<replicas, office, promised, prop, chosen, crashes>>

-----------------------------------------------------------------------------
(* The split.                                                                 *)
(*                                                                            *)
(* Node n applies an entry in group g. Applying the split creates the child   *)
(* in the same store write. On every node, the child starts with a promise to *)
(* the ballot that first proposed the split, regardless of the node's promise *)
(* in the parent.                                                             *)
Apply(g, n, v) ==
  LET log == Append(app[g][n], v) IN
  /\ app' = IF IsSplit(v) THEN [app EXCEPT ![P][n] = log, ![C][n] = log] ELSE [app EXCEPT ![g][n] = log]
  /\ item' = [item EXCEPT ![n] = Len(log)]
  /\ prom' = IF ~IsSplit(v) \/ prom[C][n] # 0 THEN prom
             ELSE [prom EXCEPT ![C][n] = CASE Bug("freshPromise") /\ claim[n] = 0 -> 0
                                           [] Bug("anyLeaderInherits")            -> prom[P][n]
                                           [] OTHER                               -> v - 100]

(* The leader has a quorum of votes. It applies a split in a separate step,   *)
(* possibly after other nodes do.                                             *)
Choose(g, l) ==
  LET b == lb[g][l]  s == Len(app[g][l]) + 1  v == prop[g][b][s] IN
  /\ b # 0 /\ s <= MaxSlot /\ v # 0 /\ Works(g, l) /\ (g = P => claim[l] = 0)
  /\ Maj(votes[g][b][s], CfgAt(app[g][l]))
  /\ chosen' = chosen \cup {<<s, v>>}
  /\ IF IsSplit(v) THEN claim' = [claim EXCEPT ![l] = b] /\ UNCHANGED <<app, item, prom>>
                   ELSE Apply(g, l, v) /\ UNCHANGED claim
  /\ UNCHANGED <<acc, stored, gone, lb, bound, sent, crashes, lent>>

(* The leader that got the split chosen applies it. If its ballot first       *)
(* proposed the split, it leads the child immediately. It can skip phase 1    *)
(* because the child has no lower ballot. Any other node must win an election *)
(* in the child.                                                              *)
Open(l) ==
  LET b == claim[l]  v == prop[P][b][Len(app[P][l]) + 1] IN
  /\ b # 0 /\ Apply(P, l, v) /\ claim' = [claim EXCEPT ![l] = 0]
  /\ IF v = 100 + b \/ Bug("anyLeaderInherits")
     THEN /\ lb' = [lb EXCEPT ![C][l] = b]
          /\ promised' = [promised EXCEPT ![C][b] = [n \in CfgAt(app[P][l]) |-> NoVote]]
          /\ lent' = IF Bug("resignsApart") THEN {n \in bound[P] : prom[P][n] = b} ELSE lent
     ELSE UNCHANGED <<lb, promised, lent>>
  /\ UNCHANGED <<acc, stored, gone, bound, prop, votes, chosen, crashes>>

(* A follower learns a chosen entry. Injected bug: supporters of the parent's *)
(* leader start out bound and counted in the child, but the leader releases   *)
(* its ballot in each group separately.                                       *)
Learn(g, n) ==
  /\ Works(g, n) /\ lb[g][n] = 0 /\ (g = P => claim[n] = 0 /\ ~Ended(n))
  /\ \E p \in chosen :
       /\ p[1] = Len(app[g][n]) + 1 /\ (g = C <=> OfChild(p[2])) /\ Apply(g, n, p[2])
       /\ bound' = IF Bug("resignsApart") /\ IsSplit(p[2]) /\ n \in bound[P] /\ prom[P][n] = First
                   THEN [bound EXCEPT ![C] = @ \cup {n}] ELSE bound
  /\ UNCHANGED <<acc, stored, gone, office, sent, ghosts>>

-----------------------------------------------------------------------------
(* Lagging nodes.                                                             *)
(*                                                                            *)
(* Node n makes the split durable in its store.                               *)
Flush(n) ==
  /\ Freed /\ Ended(n) /\ n \notin stored /\ stored' = stored \cup {n}
  /\ UNCHANGED <<acceptor, app, item, gone, office, bound, sent, ghosts>>

(* The parent's log may be truncated once a quorum has durably applied the    *)
(* split. A node that missed the split may then be unable to learn it, so it  *)
(* deletes its parent replica and its items.                                  *)
Retire(n) ==
  /\ Freed /\ n \notin gone /\ ~Ended(n) /\ claim[n] = 0 /\ lb[P][n] = 0
  /\ \/ Maj(stored, CfgNow(P))
     \/ Bug("freesAlone") /\ stored # {}
     \/ Bug("freesUnflushed") /\ Maj({m \in N : Ended(m)}, CfgNow(P))
  /\ gone' = gone \cup {n} /\ bound' = [bound EXCEPT ![P] = @ \ {n}]
  /\ app' = [app EXCEPT ![P][n] = <<>>] /\ item' = [item EXCEPT ![n] = 0]
  /\ acc' = [acc EXCEPT ![P][n] = NoVote]
  /\ UNCHANGED <<prom, stored, office, sent, ghosts>>

(* Whether the nodes in S, which have the child, may create a replica on      *)
(* another node. They need not lead, because a sole surviving replica could   *)
(* never win an election.                                                     *)
MayOpen(S) == IF Bug("leaderOpens") THEN Maj(S, CfgNow(C)) ELSE S # {}

(* Node m creates a replica of the child on node n, from a snapshot and with  *)
(* m's promised ballot. Node n must not have an active parent replica,        *)
(* because both replicas would write the same items.                          *)
Join(n, m) ==
  /\ Freed /\ ~Born(n) /\ (n \in gone \/ Bug("joinsBeside"))
  /\ Born(m) /\ MayOpen({k \in N : Born(k)})
  /\ app' = [app EXCEPT ![C][n] = app[C][m]] /\ item' = [item EXCEPT ![n] = item[m]]
  /\ prom' = [prom EXCEPT ![C][n] = IF Bug("joinsFresh") THEN 0 ELSE prom[C][m]]
  /\ UNCHANGED <<acc, stored, gone, office, bound, sent, ghosts>>

-----------------------------------------------------------------------------
(* Crashes.                                                                   *)
(*                                                                            *)
(* Node n crashes and restarts. It loses its leadership, its claim to the     *)
(* child and any applied state that is not durable. It may also lose the      *)
(* split, unless it has responded in the child, which requires a durable log  *)
(* record.                                                                    *)
Spoke(n) == prom[C][n] # First \/ acc[C][n] # NoVote \/ n \in bound[C]
Crash(n) ==
  /\ crashes < MaxCrash /\ crashes' = crashes + 1
  /\ Leave(IF Bug("claimSurvives") THEN {P} ELSE G, n) /\ claim' = [claim EXCEPT ![n] = 0]
  /\ IF ~Born(n) THEN UNCHANGED <<acceptor, app, item>>
     ELSE LET at == SplitAt(n) IN \E k \in {Len(app[C][n]), at, at - 1} :
       /\ k < at => n \notin gone \cup stored /\ ~Spoke(n)
       /\ item' = [item EXCEPT ![n] = IF Bug("beginsApart") /\ k < at THEN @ ELSE k]
       /\ app' = IF k >= at THEN [app EXCEPT ![C][n] = SubSeq(@, 1, k)]
                 ELSE [app EXCEPT ![C][n] = <<>>, ![P][n] = IF Bug("beginsApart") THEN @ ELSE SubSeq(@, 1, k)]
       /\ prom' = [prom EXCEPT ![C][n] = IF k < at THEN 0 ELSE IF Bug("beginsTwice") THEN First ELSE @]
       /\ acc' = [acc EXCEPT ![C][n] = IF Bug("beginsTwice") THEN NoVote ELSE @]
  /\ UNCHANGED <<stored, gone, prop, chosen, lent>>

Next ==
  \/ \E g \in G, n \in N :
       \/ \E b \in Ballots : Prepare(g, n, b) \/ Promise(g, n, b) \/ \E s \in Slots : Accept(g, n, b, s)
       \/ Propose(g, n) \/ Choose(g, n) \/ Learn(g, n) \/ Affirm(g, n) \/ StandDown(g, n)
  \/ \E n \in N :
       \/ Open(n) \/ Resign(n) \/ Flush(n) \/ Retire(n) \/ Crash(n)
       \/ \E a \in N : SupportLapses(n, a) \/ Join(n, a)
Spec == Init /\ [][Next]_vars

-----------------------------------------------------------------------------
(* Invariants.                                                                *)
(*                                                                            *)
(* Each slot has at most one chosen entry across both groups.                 *)
Agreement   == \A p, q \in chosen : p[1] = q[1] => p[2] = q[2]
(* The parent has no entries after the split, and the child has none before. *)
ParentEnds  == \A p, q \in chosen : IsSplit(p[2]) => (OfChild(q[2]) <=> q[1] > p[1])
(* At most one replica across both groups holds a lease. *)
Holders     == {x \in G \X N : Holds(x[1], x[2])}
OneHolder   == \A x, y \in Holders : x = y
(* The lease holder has applied every acknowledged write. *)
NoStaleRead == \A x \in Holders : \A p \in chosen : IsSplit(p[2]) \/ p[1] <= item[x[2]]
(* A node's items belong to one replica and match its applied slot. *)
Keepers(n)  == {g \in G : IF g = C THEN Born(n) ELSE n \notin gone /\ ~Ended(n)}
OneKeeper   == \A n \in N : IF Keepers(n) = {} THEN item[n] = 0
                            ELSE \A g \in Keepers(n) : item[n] = Len(app[g][n])
(* Every acknowledged write is on two disks, in a log or a durable store. *)
Copy(n, p)  == \/ \E g \in G : acc[g][n][p[1]] # 0 /\ prop[g][acc[g][n][p[1]]][p[1]] = p[2]
               \/ n \in stored /\ p[1] <= SplitAt(n)
Durable     == \A p \in chosen : Cardinality({n \in N : Copy(n, p)}) >= 2
(* The parent ends without locks, so a later Finish has nothing to do. *)
NoLostLock  == \A n \in N : Ended(n) => ~IsLocked(app[P][n])
(* After any one disk is lost, a majority has the child or can obtain it,     *)
(* either through the parent's leader or from a node that has the child.      *)
NoDeadEnd   == \A d \in CfgNow(C) :
  LET elects == Maj({n \in N \ {d} : Works(P, n)}, CfgNow(P))
      opens  == MayOpen({n \in N \ {d} : Born(n)})
  IN Maj({n \in N \ {d} : Born(n) \/ IF n \in gone THEN opens ELSE ~Ended(n) /\ elects}, CfgNow(C))
=============================================================================
