---------------------------- MODULE Transactions ----------------------------
(* Transactions across replication groups: coordinators that may crash, the   *)
(* ledger, locks, commit markers, epochs, recovery, client tokens and a       *)
(* reader. See docs/internals/transactions.md for the safety argument.        *)
(*                                                                            *)
(* Each group and the ledger are atomic state machines, an abstraction that   *)
(* GroupLog.tla justifies. Each group has one item, so transactions in the    *)
(* same group always conflict. The item's value is the sequence of            *)
(* transactions that changed it. Requests may be delayed or lost. Steps that  *)
(* wait for a timeout in the implementation may occur at any time here.       *)
EXTENDS Naturals, FiniteSets, Sequences, TLC

CONSTANTS
  Txs,       \* transactions, each with its own coordinator
  Of,        \* the groups of each transaction
  Token,     \* the ledger key of each transaction
  Alone,     \* the single-group transactions, which take one log entry
  Reads,     \* the groups that the reader reads, or {} for no reader
  MaxCrash,  \* maximum coordinator crashes
  MaxForget, \* maximum expired ledger entries
  Mut        \* the names of the injected bugs; see the uses of Bug

VARIABLES
  ledger,                  \* per key: transaction, state and commit timestamp
  lock, item, clock,       \* per group: lock holder or NoTx, item value, clock
  mark, epoch,             \* per group: transactions with a commit marker, epoch
  requests,                \* Prepare and Transact in flight: transaction, group, the group's epoch at Begin
  prepared,                \* responses to Prepare: transaction, group, timestamp
  finishes, finished,      \* Finish requests (transaction, group, whether to commit) and their responses
  co,                      \* the state of each coordinator
  asked,                   \* transactions whose group has reported no marker and advanced its epoch
  opening,                 \* transactions whose Begin is in flight, sent together with their Prepare
  fenced,                  \* transactions with a lock whose deadline the ledger's commit time has passed
  look, still,             \* the reader's first-round results; the groups that it has validated
  crashes, forgotten,
  decided, ctime           \* ghosts: all committed transactions and their commit timestamps

group  == <<lock, item, clock, mark, epoch>>
sent   == <<requests, prepared, finishes, finished, asked>>
reader == <<look, still>>
ghosts == <<decided, ctime>>
early  == <<opening, fenced>>
vars   == <<ledger, group, sent, co, reader, crashes, forgotten, ghosts, early>>

NoTx   == "none"
Groups == UNION {Of[t] : t \in Txs}
Keys   == {Token[t] : t \in Txs}
Free   == [tx |-> NoTx, st |-> "free", c |-> 0]
Bug(m) == m \in Mut
Entry(t)  == ledger[Token[t]]
Is(t, st) == Entry(t).tx = t /\ Entry(t).st = st
In(t, g)  == \E i \in DOMAIN item[g] : item[g][i] = t
Max(S)    == CHOOSE x \in S : \A y \in S : y <= x
Step(t, st) == ledger' = [ledger EXCEPT ![Token[t]].st = st]
Group(t)  == CHOOSE g \in Of[t] : TRUE

Init ==
  /\ ledger = [k \in Keys |-> Free]
  /\ lock = [g \in Groups |-> NoTx] /\ item = [g \in Groups |-> <<>>] /\ clock = [g \in Groups |-> 0]
  /\ mark = [g \in Groups |-> {}] /\ epoch = [g \in Groups |-> 0]
  /\ requests = {} /\ prepared = {} /\ finishes = {} /\ finished = {} /\ asked = {}
  /\ co = [t \in Txs |-> "idle"]
  /\ opening = {} /\ fenced = {}
  /\ look = <<>> /\ still = {}
  /\ crashes = 0 /\ forgotten = 0 /\ decided = {} /\ ctime = [t \in Txs |-> 0]

-----------------------------------------------------------------------------
(* Coordinator.                                                               *)
(*                                                                            *)
(* A transaction can begin if its key is unused or belongs to a canceled      *)
(* transaction.                                                               *)
Begin(t) ==
  /\ co[t] = "idle"
  /\ \/ Entry(t).st \in {"free", "canceled"}
     \/ Bug("beginAgain") /\ Entry(t).st = "done"
  /\ ledger' = [ledger EXCEPT ![Token[t]] =
                  [tx |-> t, st |-> "begun", c |-> 0]]
  /\ co' = [co EXCEPT ![t] = "begun"]
  /\ requests' = requests \cup {<<t, g, epoch[g]>> : g \in Of[t]}
  /\ UNCHANGED <<group, prepared, finishes, finished, asked, reader, crashes, forgotten, ghosts>>

(* A multi-group transaction may instead send Begin and Prepare together. *)
Start(t) ==
  /\ co[t] = "idle" /\ t \notin Alone
  /\ co' = [co EXCEPT ![t] = "started"] /\ opening' = opening \cup {t}
  /\ requests' = requests \cup {<<t, g, epoch[g]>> : g \in Of[t]}
  /\ UNCHANGED <<ledger, group, prepared, finishes, finished, asked, reader, crashes, forgotten, ghosts, fenced>>

(* Its entry may arrive at any time, even after a crash. The entry's commit   *)
(* time shows the coordinator whether a lock's deadline had passed. It then   *)
(* gives up, which is safe in the same way as a crash.                        *)
Arrive(t) ==
  /\ t \in opening /\ Entry(t).st = "free"
  /\ opening' = opening \ {t}
  /\ ledger' = [ledger EXCEPT ![Token[t]] = [tx |-> t, st |-> "begun", c |-> 0]]
  /\ co' = [co EXCEPT ![t] = IF @ = "started" /\ (t \notin fenced \/ Bug("commitLate")) THEN "begun" ELSE "dead"]
  /\ UNCHANGED <<group, sent, reader, crashes, forgotten, ghosts, fenced>>

(* The commit point of a multi-group transaction. *)
Commit(t) ==
  /\ co[t] = "begun" /\ t \notin Alone
  /\ LET P == {p \in prepared : p[1] = t} IN
     /\ \/ {p[2] : p \in P} = Of[t]
        \/ Bug("commitUnprepared") /\ P # {}
     /\ Is(t, "begun") \/ (Bug("commitCanceled") /\ Is(t, "canceled"))
     /\ LET c == IF Bug("timeNotAbove") THEN 1 ELSE 1 + Max({p[3] : p \in P}) IN
        /\ ledger' = [ledger EXCEPT ![Token[t]].st = "committed", ![Token[t]].c = c]
        /\ ctime' = [ctime EXCEPT ![t] = c]
  /\ decided' = decided \cup {t}
  /\ co' = [co EXCEPT ![t] = "committed"]
  /\ UNCHANGED <<group, sent, reader, crashes, forgotten>>

(* The coordinator responds after every group has finished. *)
Answer(t) ==
  /\ \/ co[t] = "committed" /\ \A g \in Of[t] : <<t, g>> \in finished
     \/ co[t] = "begun" /\ t \in Alone /\ In(t, Group(t))
  /\ co' = [co EXCEPT ![t] = "answered"]
  /\ UNCHANGED <<ledger, group, sent, reader, crashes, forgotten, ghosts>>

Crash(t) ==
  /\ co[t] \in {"started", "begun", "committed"} /\ crashes < MaxCrash
  /\ crashes' = crashes + 1 /\ co' = [co EXCEPT ![t] = "dead"]
  /\ UNCHANGED <<ledger, group, sent, reader, forgotten, ghosts>>

-----------------------------------------------------------------------------
(* Groups.                                                                    *)
(*                                                                            *)
(* Requests never wait for a lock. Preparing a locked item has no effect.     *)
Prepare(t, g, e) ==
  /\ <<t, g, e>> \in requests /\ t \notin Alone
  /\ requests' = requests \ {<<t, g, e>>}
  /\ IF lock[g] = NoTx \/ Bug("ignoreLock")
     THEN /\ lock' = [lock EXCEPT ![g] = t] /\ clock' = [clock EXCEPT ![g] = @ + 1]
          /\ prepared' = prepared \cup {<<t, g, clock[g] + 1>>}
     ELSE UNCHANGED <<lock, clock, prepared>>
  /\ UNCHANGED <<ledger, item, mark, epoch, finishes, finished, asked, co, reader, crashes, forgotten, ghosts>>

(* A single-group transaction and its commit marker are one entry. The group  *)
(* must still be in the epoch that the ledger recorded.                       *)
Transact(t, g, e) ==
  /\ <<t, g, e>> \in requests /\ t \in Alone
  /\ requests' = requests \ {<<t, g, e>>}
  /\ IF lock[g] = NoTx /\ epoch[g] = e
     THEN /\ item' = [item EXCEPT ![g] = Append(@, t)] /\ mark' = [mark EXCEPT ![g] = @ \cup {t}]
          /\ clock' = [clock EXCEPT ![g] = @ + 1]
          /\ ctime' = [ctime EXCEPT ![t] = clock[g] + 1] /\ decided' = decided \cup {t}
     ELSE UNCHANGED <<item, mark, clock, ghosts>>
  /\ UNCHANGED <<ledger, lock, epoch, prepared, finishes, finished, asked, co, reader, crashes, forgotten>>

(* A group receives Finish. Duplicates have no effect. *)
Finish(t, g, commits) ==
  /\ <<t, g, commits>> \in finishes
  /\ lock[g] = t \/ (commits /\ <<t, g>> \notin finished)
  /\ IF lock[g] = t
     THEN /\ lock' = [lock EXCEPT ![g] = NoTx]
          /\ item' = IF commits THEN [item EXCEPT ![g] = Append(@, t)] ELSE item
          /\ clock' = IF commits /\ ctime[t] > clock[g] /\ ~Bug("clockStands")
                      THEN [clock EXCEPT ![g] = ctime[t]] ELSE clock
     ELSE UNCHANGED <<lock, item, clock>>
  /\ finished' = IF commits THEN finished \cup {<<t, g>>} ELSE finished
  /\ UNCHANGED <<ledger, mark, epoch, requests, prepared, finishes, asked, co, reader, crashes, forgotten, ghosts>>

-----------------------------------------------------------------------------
(* Resolution, performed by the coordinator, by a request that reuses the     *)
(* token or by recovery.                                                      *)
Cancel(t) ==
  /\ t \notin Alone \/ t \in asked \/ Bug("cancelUnasked")
  /\ Is(t, "begun") \/ (Bug("cancelCommitted") /\ Is(t, "committed"))
  /\ Step(t, "canceled")
  /\ UNCHANGED <<group, sent, co, reader, crashes, forgotten, ghosts>>

(* Before it releases a lock that has no entry, recovery moves the ledger's   *)
(* commit time beyond the lock's deadline.                                    *)
Fence(t) ==
  /\ t \notin fenced /\ Entry(t).tx # t /\ \E g \in Of[t] : lock[g] = t
  /\ fenced' = fenced \cup {t}
  /\ UNCHANGED <<ledger, group, sent, co, reader, crashes, forgotten, ghosts, opening>>

(* Sends Finish once the ledger has determined the transaction's outcome. *)
SendFinish(t, g) ==
  /\ g \in Of[t] /\ t \notin Alone
  /\ \E commits \in BOOLEAN :
       /\ IF commits THEN Is(t, "committed") \/ Is(t, "done")
          ELSE /\ lock[g] = t
               /\ \/ Entry(t).tx # t /\ (t \in fenced \/ Bug("releaseUnfenced"))
                  \/ Is(t, "canceled")
                  \/ Bug("giveUpBegun") /\ Entry(t).st = "begun"
       /\ <<t, g, commits>> \notin finishes
       /\ finishes' = finishes \cup {<<t, g, commits>>}
  /\ UNCHANGED <<ledger, group, requests, prepared, finished, asked, co, reader, crashes, forgotten, ghosts>>

(* Checks whether a single-group transaction has committed. If it has not,    *)
(* advancing the epoch ensures that it never will.                            *)
AskMark(t) ==
  /\ t \in Alone /\ Is(t, "begun")
  /\ IF t \in mark[Group(t)]
     THEN Step(t, "done") /\ UNCHANGED <<epoch, asked>>
     ELSE /\ t \notin asked /\ asked' = asked \cup {t}
          /\ epoch' = IF Bug("epochStands") THEN epoch ELSE [epoch EXCEPT ![Group(t)] = @ + 1]
          /\ UNCHANGED ledger
  /\ UNCHANGED <<lock, item, clock, mark, requests, prepared, finishes, finished, co, reader, crashes, forgotten, ghosts>>

Unmark(t) ==
  /\ t \in Alone /\ t \in mark[Group(t)]
  /\ ~Is(t, "begun") \/ Bug("unmarkBegun")
  /\ mark' = [mark EXCEPT ![Group(t)] = @ \ {t}]
  /\ UNCHANGED <<ledger, lock, item, clock, epoch, sent, co, reader, crashes, forgotten, ghosts>>

(* Marks the transaction done after every group has finished. *)
Done(t) ==
  /\ t \notin Alone /\ Is(t, "committed")
  /\ \A g \in Of[t] : <<t, g>> \in finished \/ (Bug("doneEarly") /\ \E h \in Of[t] : <<t, h>> \in finished)
  /\ Step(t, "done")
  /\ UNCHANGED <<group, sent, co, reader, crashes, forgotten, ghosts>>

(* The ledger entry expires after ten minutes. Reusing its token then starts  *)
(* a new transaction.                                                         *)
Forget(t) ==
  /\ forgotten < MaxForget /\ \A u \in Txs : Token[u] = Token[t] => co[u] # "idle" /\ u \notin opening
  /\ Is(t, "done") \/ Is(t, "canceled")
  /\ forgotten' = forgotten + 1 /\ ledger' = [ledger EXCEPT ![Token[t]] = Free]
  /\ UNCHANGED <<group, sent, co, reader, crashes, ghosts>>

-----------------------------------------------------------------------------
(* The reader reads each group, then validates that nothing has changed. *)
Look(g) ==
  /\ g \in Reads \ DOMAIN look /\ lock[g] = NoTx
  /\ look' = look @@ (g :> Len(item[g]))
  /\ UNCHANGED <<ledger, group, sent, co, still, crashes, forgotten, ghosts>>

LookAgain(g) ==
  /\ g \in (Reads \cap DOMAIN look) \ still
  /\ DOMAIN look = Reads \/ Bug("lookAgainEarly")
  /\ lock[g] = NoTx \/ Bug("readLocked")
  /\ look[g] = Len(item[g]) \/ Bug("readOnce")
  /\ still' = still \cup {g}
  /\ UNCHANGED <<ledger, group, sent, co, look, crashes, forgotten, ghosts>>

Other ==
  \/ \E t \in Txs :
       \/ Begin(t) \/ Commit(t) \/ Answer(t) \/ Crash(t) \/ Cancel(t) \/ Done(t) \/ Forget(t)
       \/ AskMark(t) \/ Unmark(t)
       \/ \E r \in requests : r[1] = t /\ (Prepare(t, r[2], r[3]) \/ Transact(t, r[2], r[3]))
       \/ \E g \in Of[t] : \/ SendFinish(t, g)
                           \/ \E commits \in BOOLEAN : Finish(t, g, commits)
  \/ \E g \in Reads : Look(g) \/ LookAgain(g)
Next == \/ \E t \in Txs : Start(t) \/ Arrive(t) \/ Fence(t)
        \/ Other /\ UNCHANGED early
Spec == Init /\ [][Next]_vars

-----------------------------------------------------------------------------
(* Invariants.                                                                *)
(*                                                                            *)
(* Once a transaction has changed one item, its other items are changed or    *)
(* locked.                                                                    *)
Atomicity == \A t \in Txs : \A g, h \in Of[t] : In(t, g) => In(t, h) \/ lock[h] = t
(* Only committed transactions change items. A committed transaction has      *)
(* changed or still locks each of its items.                                  *)
NoLostLock == \A t \in Txs : /\ \A g \in Of[t] : In(t, g) => t \in decided
                             /\ t \in decided => \A g \in Of[t] : In(t, g) \/ lock[g] = t
(* Each item is changed in commit timestamp order, which is the serial order. *)
Serializable == \A g \in Groups : \A i, j \in DOMAIN item[g] :
                  i < j => ctime[item[g][i]] < ctime[item[g][j]]
OneEffect == \A t, u \in decided : Token[t] = Token[u] => t = u
(* A canceled transaction never commits. *)
CanceledNeverHappens == \A t \in Txs : Is(t, "canceled") => t \notin decided
AnsweredIsVisible == \A t \in Txs : co[t] = "answered" => \A g \in Of[t] : In(t, g)
(* A completed read sees all of a transaction or none of it. *)
Saw(t, g) == \E i \in 1..look[g] : item[g][i] = t
ReadIsWhole == (Reads # {} /\ still = Reads) =>
                 \A t \in Txs : \A g, h \in Of[t] \cap Reads : Saw(t, g) => Saw(t, h)
=============================================================================
