------------------------------ MODULE Eventual ------------------------------
(* One item of a global table with multi-Region eventual consistency.       *)
(* A region is one durable state machine, and an action is one entry of its *)
(* partition's log. Clocks are arbitrary: commit times rise within a region *)
(* and say nothing about another. The README maps actions to the code.      *)
EXTENDS Integers, FiniteSets, TLC

CONSTANTS Founders,     \* regions that have the table at the start
          Joiners,      \* regions that may be added
          Losable,      \* regions that may be removed without warning
          Writers,      \* regions whose clients write
          MaxTime, MaxWrites, MaxOverflows, MaxExpiries,
          Mut           \* the names of the injected bugs

Regions == Founders \cup Joiners

VARIABLES members,    \* members[g]: the regions of generation g of the definition
          installed,  \* the generation that a region's partitions have; 0 for none
          stored,     \* the item or tombstone with its version, or Nothing
          clock,      \* the newest commit time
          floor,      \* -1 while the region is being filled
          unsent,     \* unsent[r][p]: change records of r that p has not acknowledged
          pass,       \* pass[r][p]: "due", "sent" or "done"
          page,       \* page[r][p]: what the pass has read, until it is acknowledged
          wire,       \* every message that was sent; it may arrive late, twice or never
          report,     \* a region's newest report
          highest,    \* history: the highest version that a region has ever stored
          checked,    \* <<r, p, v>>: r has found that p no longer needs the expiry v
          expired,    \* history: each item that TTL has deleted, with its tombstone
          writes, overflows

vars == <<members, installed, stored, clock, floor, unsent, pass, page, wire, report,
          highest, checked, expired, writes, overflows>>

Max(S) == CHOOSE x \in S : \A y \in S : y <= x
Min(S) == CHOOSE x \in S : \A y \in S : x <= y

Nothing  == [time |-> -1, origin |-> 0, live |-> FALSE]
Original == [time |-> 0, origin |-> 0, live |-> TRUE]   \* older than the global table

Newer(a, b) == a.time > b.time \/ (a.time = b.time /\ a.origin > b.origin)
Later(a, b) == IF Newer(a, b) THEN a ELSE b
Visible(a)  == IF a.live THEN a ELSE Nothing

TTL == Max(Regions) + 1   \* the origin of an expiry's tombstone
IsExpiry(v) == v.origin = TTL

Generation == Max(DOMAIN members)
Current    == members[Generation]
Known(r)   == IF installed[r] = 0 THEN {} ELSE members[installed[r]]
Peers(r)   == Known(r) \ {r}
Each(x)    == [r \in Regions |-> x]

Init == /\ members = <<Founders>>
        /\ installed = [r \in Regions |-> IF r \in Founders THEN 1 ELSE 0]
        /\ stored = [r \in Regions |-> IF r \in Founders THEN Original ELSE Nothing]
        /\ highest = stored
        /\ floor = [r \in Regions |-> IF r \in Founders THEN 0 ELSE -1]
        /\ clock = Each(0)
        /\ unsent = Each(Each({}))
        /\ pass = Each(Each("done"))
        /\ page = Each(Each(Nothing))
        /\ wire = {}
        /\ report = [r \in Regions |-> [generation |-> installed[r], time |-> 0, floor |-> 0]]
        /\ checked = {} /\ expired = {}
        /\ writes = 0 /\ overflows = 0

Store(r, v) == /\ stored' = [stored EXCEPT ![r] = v]
               /\ highest' = [highest EXCEPT ![r] = Later(v, @)]

Publish(r, v) ==
  /\ Store(r, v)
  /\ unsent' = [unsent EXCEPT ![r] =
                  [p \in Regions |-> IF p \in Peers(r) THEN @[p] \cup {v} ELSE @[p]]]
  /\ wire' = wire \cup {[from |-> r, to |-> p, v |-> v] : p \in Peers(r)}

(* A client puts or deletes the item. *)
Write(r, live) ==
  /\ r \in Writers /\ writes < MaxWrites
  /\ floor[r] >= 0 \/ ("writesWhileFilling" \in Mut /\ installed[r] > 0)
  /\ \E t \in clock[r] + 1 .. MaxTime :
       LET time == Max({t, IF "ignoresOldVersion" \in Mut THEN 0 ELSE stored[r].time + 1,
                           IF "ignoresFloor" \in Mut THEN 0 ELSE floor[r] + 1})
           v == [time |-> time, origin |-> r, live |-> live]
       IN /\ clock' = [clock EXCEPT ![r] = t]
          /\ Publish(r, v)
  /\ writes' = writes + 1
  /\ UNCHANGED <<members, installed, floor, pass, page, report, overflows>>

(* The coordinator deletes the item, whose expiry time is arbitrary. The tombstone keeps the *)
(* item's time. That time is at or below the floor, so every unseen write has a later one.   *)
Expire(r) ==
  /\ Cardinality(expired) < MaxExpiries
  /\ floor[r] >= 0 /\ r = Min(Known(r)) /\ stored[r].live
  /\ stored[r].time <= floor[r] \/ "expiresAboveFloor" \in Mut
  /\ LET v == IF "expiryIsAWrite" \in Mut
                THEN [time |-> Max({MaxTime, floor[r]}) + 1, origin |-> r, live |-> FALSE]
                ELSE [time |-> stored[r].time, origin |-> TTL, live |-> FALSE]
     IN Publish(r, v) /\ expired' = expired \cup {[item |-> stored[r], tombstone |-> v]}
  /\ UNCHANGED <<members, installed, clock, floor, pass, page, report, checked, writes, overflows>>

Wins(r, v) == /\ Newer(v, stored[r])
              /\ stored[r] # Nothing \/ v.time > floor[r] \/ "acceptsBelowFloor" \in Mut

(* A change or a page arrives and is acknowledged. Nothing is passed on. *)
Receive(m) ==
  /\ m.from \in Known(m.to) \/ ("noFence" \in Mut /\ installed[m.to] > 0)
  /\ IF Wins(m.to, m.v) THEN Store(m.to, m.v) ELSE UNCHANGED <<stored, highest>>
  /\ unsent' = [unsent EXCEPT ![m.from][m.to] = @ \ {m.v}]
  /\ IF pass[m.from][m.to] = "sent" /\ page[m.from][m.to] = m.v
       THEN /\ pass' = [pass EXCEPT ![m.from][m.to] = "done"]
            /\ page' = [page EXCEPT ![m.from][m.to] = Nothing]
       ELSE UNCHANGED <<pass, page>>
  /\ UNCHANGED <<members, installed, clock, floor, wire, report, writes, overflows>>

(* A peer was away for too long: its change records are dropped, and a pass is due. *)
Overflow(r, p) ==
  /\ overflows < MaxOverflows /\ unsent[r][p] # {}
  /\ overflows' = overflows + 1
  /\ unsent' = [unsent EXCEPT ![r][p] = {}]
  /\ IF "noPassAfterOverflow" \in Mut THEN UNCHANGED <<pass, page>>
     ELSE /\ pass' = [pass EXCEPT ![r][p] = "due"]
          /\ page' = [page EXCEPT ![r][p] = Nothing]
  /\ UNCHANGED <<members, installed, stored, clock, floor, wire, report, highest, writes>>

(* A pass reads the item, once every member has installed the generation. *)
Pass(r, p) ==
  /\ p \in Peers(r) /\ pass[r][p] = "due"
  /\ "passesEarly" \in Mut \/ \A q \in Known(r) : installed[q] >= installed[r]
  /\ IF \/ stored[r] = Nothing
        \/ stored[r] = stored[p]   \* the digests are equal
        \/ "passSkipsTombstones" \in Mut /\ ~stored[r].live
        \/ "passSkipsExpiries" \in Mut /\ IsExpiry(stored[r])
        \/ "passSkipsOthers" \in Mut /\ stored[r].origin \notin {0, r}
       THEN /\ pass' = [pass EXCEPT ![r][p] = "done"]
            /\ UNCHANGED <<page, wire>>
       ELSE /\ pass' = [pass EXCEPT ![r][p] = "sent"]
            /\ page' = [page EXCEPT ![r][p] = stored[r]]
            /\ wire' = wire \cup {[from |-> r, to |-> p, v |-> stored[r]]}
  /\ UNCHANGED <<members, installed, stored, clock, floor, unsent, report, highest, writes,
                 overflows>>

(* "Every member has all my versions up to this time, and I will make no more of them." *)
(* This excludes expiries, so the floor does not show who has received one.            *)
Report(r) ==
  /\ installed[r] > 0
  /\ \A p \in Peers(r) : pass[r][p] = "done"
  /\ \E t \in clock[r] .. MaxTime :
       /\ t > report[r].time \/ installed[r] > report[r].generation
       /\ \A p \in Peers(r) : \A v \in unsent[r][p] : v.time > t \/ IsExpiry(v)
       /\ report' = [report EXCEPT ![r] =
                       [generation |-> installed[r], time |-> t, floor |-> floor[r]]]
       /\ clock' = IF "reportsWallClock" \in Mut THEN clock ELSE [clock EXCEPT ![r] = t]
  /\ UNCHANGED <<members, installed, stored, floor, unsent, pass, page, wire, highest, writes,
                 overflows>>

(* The first floor of a new region makes it ACTIVE. *)
RaiseFloor(r) ==
  /\ installed[r] > 0
  /\ \A q \in Known(r) : \/ report[q].generation = installed[r]
                         \/ "countsOldReports" \in Mut /\ report[q].generation > 0
  /\ LET least == Min({report[q].time : q \in Known(r)})
         f == IF "floorOfTimesOnly" \in Mut THEN least
              ELSE Max({least} \cup {report[q].floor : q \in Known(r)})
     IN f > floor[r] /\ floor' = [floor EXCEPT ![r] = f]
  /\ UNCHANGED <<members, installed, stored, clock, unsent, pass, page, wire, report, highest,
                 writes, overflows>>

(* A verification sends an expiry to a peer, or finds that the peer does not need it. *)
Check(r, p) ==
  /\ p \in Peers(r) /\ installed[p] > 0 /\ IsExpiry(stored[r])
  /\ IF Wins(p, stored[r]) /\ ~("trustsAbsence" \in Mut /\ stored[p] = Nothing)
       THEN wire' = wire \cup {[from |-> r, to |-> p, v |-> stored[r]]} /\ UNCHANGED checked
       ELSE checked' = checked \cup {<<r, p, stored[r]>>} /\ UNCHANGED wire
  /\ UNCHANGED <<members, installed, stored, clock, floor, unsent, pass, page, report, highest,
                 expired, writes, overflows>>

Collect(r) ==
  /\ stored[r] # Nothing /\ ~stored[r].live
  /\ stored[r].time <= IF "collectsByAge" \in Mut THEN clock[r] - 1 ELSE floor[r]
  /\ \/ ~IsExpiry(stored[r]) \/ "collectsUnchecked" \in Mut
     \/ \A p \in Peers(r) : <<r, p, stored[r]>> \in checked
  /\ stored' = [stored EXCEPT ![r] = Nothing]
  /\ UNCHANGED <<members, installed, clock, floor, unsent, pass, page, wire, report, highest,
                 writes, overflows>>

Define(S) ==
  /\ members' = [g \in 1 .. Generation + 1 |-> IF g > Generation THEN S ELSE members[g]]
  /\ UNCHANGED <<installed, stored, clock, floor, unsent, pass, page, wire, report, highest,
                 writes, overflows>>

Add(r) == /\ r \in Joiners /\ \A g \in DOMAIN members : r \notin members[g]
          /\ \A q \in Current : installed[q] = Generation /\ floor[q] >= 0
          /\ Define(Current \cup {r})

(* At any moment, also during a fill. The region is not told, and keeps running. *)
Remove(r) == /\ r \in Losable \cap Current
             /\ \E q \in Current \ {r} : floor[q] >= 0
             /\ Define(Current \ {r})

Install(r) ==
  /\ r \in Current /\ installed[r] < Generation
  /\ installed' = [installed EXCEPT ![r] = Generation]
  /\ unsent' = [unsent EXCEPT ![r] = [p \in Regions |-> IF p \in Current THEN @[p] ELSE {}]]
  /\ IF "noPassAfterRemoval" \in Mut /\ Current \subseteq Known(r) THEN UNCHANGED <<pass, page>>
     ELSE /\ pass' = [pass EXCEPT ![r] =
                        [p \in Regions |-> IF p \in Current \ {r} THEN "due" ELSE "done"]]
          /\ page' = [page EXCEPT ![r] = Each(Nothing)]
  /\ UNCHANGED <<members, stored, clock, floor, wire, report, highest, writes, overflows>>

(* Only the messages of a removed region matter. *)
Step == \/ \E m \in wire : m.to \in Current /\ Receive(m)
        \/ \E r \in Regions : Write(r, TRUE) \/ Write(r, FALSE) \/ Add(r) \/ Remove(r)
        \/ \E r \in Current :
             \/ Report(r) \/ RaiseFloor(r) \/ Collect(r) \/ Install(r)
             \/ \E p \in Regions : Overflow(r, p) \/ Pass(r, p)

Next == \/ Step /\ UNCHANGED <<checked, expired>>
        \/ \E r \in Regions : Expire(r)
        \/ \E r \in Current, p \in Regions : Check(r, p)

Spec == Init /\ [][Next]_vars

-----------------------------------------------------------------------------
Quiet == \A r \in Current : /\ installed[r] = Generation
                            /\ \A p \in Peers(r) : unsent[r][p] = {} /\ pass[r][p] = "done"

Winner == CHOOSE v \in {highest[r] : r \in Current} : \A r \in Current : ~Newer(highest[r], v)

(* With nothing left to send, all members show the newest write that any of them has had. *)
Converges == Quiet => \A r \in Current : Visible(stored[r]) = Visible(Winner)

(* No region goes back to an older version, so a deleted item stays deleted. *)
NeverBack == \A r \in Current : Visible(stored[r]) = Visible(highest[r])

(* A write that beats an item also beats that item's expiry. *)
ExpiryLosesToWrites ==
  \A e \in expired, r \in Current : Newer(highest[r], e.item) => ~Newer(e.tombstone, highest[r])

(* What verification calls damage never occurs without damage. *)
NoFalseAlarm == \A r, p \in Current :
                  stored[r].live /\ stored[r].time <= floor[p] => ~Newer(stored[r], stored[p])
=============================================================================
