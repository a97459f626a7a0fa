package dev.evenkeel.engine.paxos;

import static dev.evenkeel.engine.paxos.Subject.B;
import static dev.evenkeel.engine.paxos.Subject.C;
import static dev.evenkeel.engine.paxos.Subject.ME;
import static dev.evenkeel.engine.paxos.Subject.THREE;
import static dev.evenkeel.engine.paxos.Subject.command;
import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

class AcceptorTest {
  private static final List<Value> VALUES = List.of(new Value.Noop(), command("a"), command("b"));
  private static final List<Ballot> BALLOTS =
      List.of(new Ballot(1, C), new Ballot(2, B), new Ballot(2, C), new Ballot(3, B));

  /// Returns acceptor states with each promise and with no entries, an entry in slot 1, or entries
  /// in slots 1 and 2.
  private static List<Recovered> states() {
    List<Recovered> states = new ArrayList<>();
    for (Ballot promised : BALLOTS) {
      states.add(Subject.recovered(promised, 0));
      for (Ballot accepted : BALLOTS) {
        if (!accepted.isAbove(promised)) {
          for (Value value : VALUES) {
            Entry one = new Entry(1, accepted, value);
            states.add(Subject.recovered(promised, 0, one));
            states.add(Subject.recovered(promised, 1, one));
            states.add(
                Subject.recovered(promised, 0, one, new Entry(2, accepted, command("second"))));
          }
        }
      }
    }
    return states;
  }

  /// Sends every Prepare in every state. The acceptor must promise if and only if the ballot is not
  /// below the promised one, report all accepted entries, and make the promise durable first.
  @Test
  void handlesEveryPrepareInEveryState() {
    for (Recovered state : states()) {
      for (Ballot ballot : BALLOTS) {
        Subject subject = new Subject(state, false);
        subject.receive(ballot.node(), new Message.Prepare(ballot, state.chosen() + 1, null));
        boolean mayPromise = !ballot.isBelow(state.promised());
        boolean isNew = ballot.isAbove(state.promised());
        List<Message.Promise> early = subject.take(ballot.node(), Message.Promise.class);
        subject.sync();
        List<Message.Promise> promises = subject.take(ballot.node(), Message.Promise.class);
        String description = state + " " + ballot;
        assertThat(early.size()).as(description).isEqualTo(mayPromise && !isNew ? 1 : 0);
        assertThat(promises.size()).as(description).isEqualTo(isNew ? 1 : 0);
        assertThat(subject.take(ballot.node(), Message.Reject.class).size())
            .as(description)
            .isEqualTo(mayPromise ? 0 : 1);
        assertThat(subject.ballot())
            .as(description)
            .isEqualTo(mayPromise ? ballot : state.promised());
        for (Message.Promise promise : isNew ? promises : early) {
          assertThat(promise.chosen()).isEqualTo(state.chosen());
          assertThat(promise.accepted())
              .as(description)
              .isEqualTo(state.accepted().stream().filter(e -> e.slot() > state.chosen()).toList());
        }
      }
    }
  }

  /// Sends every single-value Accept in every state.
  @Test
  void handlesEveryAcceptInEveryState() {
    for (Recovered state : states()) {
      for (Ballot ballot : BALLOTS) {
        for (long slot = 1; slot <= 3; slot++) {
          for (Value value : VALUES) {
            accept(state, ballot, slot, value);
          }
        }
      }
    }
  }

  private static void accept(Recovered state, Ballot ballot, long slot, Value value) {
    Subject subject = new Subject(state, false);
    long leader = ballot.node();
    long before = contiguous(state, ballot);
    subject.receive(leader, new Message.Accept(ballot, slot, List.of(value), 0, 0, 0, true));
    List<Message.Accepted> early = subject.take(leader, Message.Accepted.class);
    subject.sync();
    List<Message.Accepted> late = subject.take(leader, Message.Accepted.class);
    String description = state + " " + ballot + " " + slot + " " + value;
    if (ballot.isBelow(state.promised())) {
      assertThat(early).as(description).isEmpty();
      assertThat(late).as(description).isEmpty();
      assertThat(subject.records).as(description).isEmpty();
      assertThat(subject.take(leader, Message.Reject.class)).as(description).hasSize(1);
      return;
    }
    assertThat(early).as("%s: before it is durable", description).allMatch(a -> a.upTo() <= before);
    Message.@Nullable Accepted last =
        late.isEmpty() ? (early.isEmpty() ? null : early.getLast()) : late.getLast();
    boolean fits = slot <= before + 1;
    long after = fits ? Math.max(before, slot) : before;
    assertThat(last).as(description).isNotNull();
    if (last != null) {
      assertThat(last.upTo()).as(description).isEqualTo(after);
      assertThat(last.next()).as(description).isEqualTo(after + 1);
      assertThat(last.gap()).as(description).isEqualTo(!fits);
    }
    List<AcceptorRecord> accepted =
        subject.records.stream().filter(AcceptorRecord.Accepted.class::isInstance).toList();
    Entry entry = new Entry(slot, ballot, value);
    assertThat(accepted)
        .as(description)
        .isEqualTo(
            slot == before + 1
                ? List.of(new AcceptorRecord.Accepted(entry, state.chosen()))
                : List.of());
  }

  /// Returns the last slot of the state's contiguous prefix in the given ballot.
  private static long contiguous(Recovered state, Ballot ballot) {
    long slot = state.chosen();
    for (Entry entry : state.accepted()) {
      boolean counts = ballot.equals(state.promised()) && entry.ballot().equals(ballot);
      if (entry.slot() == slot + 1 && counts) {
        slot++;
      }
    }
    return slot;
  }

  @Test
  void learnsOnlyEntriesAcceptedInTheLeadersBallot() {
    Entry old = new Entry(1, new Ballot(1, C), command("old"));
    Subject subject = new Subject(Subject.recovered(old.ballot(), 0, old), false);
    Ballot ballot = new Ballot(2, B);
    subject.receive(B, new Message.Accept(ballot, 2, List.of(), 1, 0, 0, true));
    assertThat(subject.chosen).isEmpty();
    subject.receive(B, new Message.Accept(ballot, 1, List.of(command("new")), 1, 0, 0, true));
    assertThat(subject.chosen).extracting(Entry::value).containsExactly(command("new"));
  }

  @Test
  void keepsAnOlderEntryUnchosenUntilTheLeaderReplacesIt() {
    Entry old = new Entry(2, new Ballot(1, C), command("old"));
    Entry first = new Entry(1, old.ballot(), command("first"));
    Subject subject = new Subject(Subject.recovered(old.ballot(), 0, first, old), false);
    subject.receive(
        B, new Message.Accept(new Ballot(2, B), 1, List.of(first.value()), 2, 0, 0, true));
    assertThat(subject.chosen).extracting(Entry::value).containsExactly(first.value());
  }

  @Test
  void acknowledgesOnlyTheEntriesThatASyncCovers() {
    Ballot ballot = new Ballot(2, B);
    Subject subject = new Subject(Subject.recovered(ballot, 0), false);
    subject.receive(B, new Message.Accept(ballot, 1, List.of(command("a")), 0, 0, 0, true));
    int synced = subject.records.size();
    subject.receive(B, new Message.Accept(ballot, 2, List.of(command("b")), 0, 0, 0, true));
    subject.participant.durable(synced, subject.now);
    assertThat(subject.take(B, Message.Accepted.class))
        .extracting(Message.Accepted::upTo)
        .containsExactly(1L);
  }

  @Test
  void respondsOnceAfterAcceptIsDurable() {
    Subject subject = new Subject(Subject.recovered(new Ballot(2, B), 0), false);
    subject.receive(
        B, new Message.Accept(new Ballot(2, B), 1, List.of(new Value.Noop()), 0, 0, 0, true));
    assertThat(subject.take(B, Message.Accepted.class)).isEmpty();
    subject.sync();
    assertThat(subject.take(B, Message.Accepted.class)).hasSize(1);
  }

  @Test
  void ignoresBaseAtOrBelowChosenSlot() {
    Ballot ballot = new Ballot(2, B);
    Entry one = new Entry(1, ballot, command("a"));
    Subject subject = new Subject(Subject.recovered(ballot, 1, one), false);
    subject.receive(B, new Message.Base(ballot, 1, THREE));
    assertThat(subject.events).isEmpty();
    assertThat(subject.participant.isRestoring()).isFalse();
    Configuration next = THREE.without(C);
    subject.receive(B, new Message.Base(ballot, 7, next));
    assertThat(subject.events).containsExactly("based 7");
    assertThat(subject.participant.isRestoring()).isTrue();
    assertThat(subject.participant.configuration()).isEqualTo(next);
    assertThat(subject.take(B, Message.Accepted.class)).as("not durable").hasSize(1);
    subject.sync();
    assertThat(subject.take(B, Message.Accepted.class).getLast().upTo()).isEqualTo(7);
  }

  @Test
  void baseInvalidatesStoreOfLogReplica() {
    Ballot ballot = new Ballot(2, B);
    Configuration asLog =
        new Configuration(1, THREE.with(new Member(ME, Member.Kind.LOG)).members());
    Subject subject = new Subject(Subject.recovered(ballot, 0), false);
    subject.receive(B, new Message.Base(ballot, 7, asLog));
    assertThat(subject.participant.isRestoring()).isTrue();
    subject.participant.stored(3);
    assertThat(subject.participant.storedEverywhere()).isZero();
  }

  /// A snapshot is durable only once the store is flushed. A crash before that loses all of it.
  @Test
  void reportsSnapshotAsStoredOnlyAfterFlush() {
    Ballot ballot = new Ballot(2, B);
    Recovered empty = new Recovered(ballot, 22, 22, THREE, 22, List.of(), 22, true);
    Recovered lagging = new Recovered(ballot, 3, 0, THREE, 3, List.of(), 3, false);
    for (Recovered recovered : List.of(empty, lagging)) {
      Subject subject = new Subject(recovered, false);
      subject.receive(B, new Message.Base(ballot, 30, THREE));
      subject.sync();
      subject.sent.clear();
      subject.participant.restored(subject.now);
      assertThat(subject.take(B, Message.Accepted.class).getLast().stored()).isZero();
      subject.participant.stored(31, subject.now);
      assertThat(subject.take(B, Message.Accepted.class).getLast().stored()).isEqualTo(31);
    }
  }

  @Test
  void reportsNothingStoredAfterRestartWithoutState() {
    Ballot ballot = new Ballot(2, B);
    Recovered empty = new Recovered(ballot, 22, 22, THREE, 22, List.of(), 22, true);
    Subject subject = new Subject(empty, false);
    subject.receive(B, new Message.Accept(ballot, 23, List.of(), 22, 0, 0, true));
    subject.participant.restored(subject.now);
    assertThat(subject.take(B, Message.Accepted.class).getLast().stored()).isZero();
  }

  @Test
  void rejectsACandidateThatHasMissedItsRemoval() {
    Configuration withoutC = Subject.configuration(1, Subject.ME, B, Subject.D);
    Subject subject =
        new Subject(new Recovered(new Ballot(1, B), 5, 5, withoutC, 5, List.of(), 5, false), false);

    subject.receive(C, new Message.Prepare(new Ballot(8, C), 5, null));
    assertThat(subject.take(C, Message.Reject.class)).hasSize(1);

    // This candidate may know a later configuration, which includes it again.
    subject.receive(C, new Message.Prepare(new Ballot(9, C), 6, null));
    assertThat(subject.ballot()).isEqualTo(new Ballot(9, C));
  }

  @Test
  void fetchesEvictedEntriesBeforePromising() {
    Subject subject = Subject.leader();
    subject.receive(C, new Message.Prepare(new Ballot(9, C), 1, null));
    subject.sync();
    assertThat(subject.take(C, Message.Promise.class)).isEmpty();
    assertThat(subject.fetches).hasSize(1);
    Effects.Fetch purpose = subject.fetches.getFirst();
    subject.participant.fetched(purpose, List.of(subject.chosen.getFirst()), subject.now);
    List<Message.Promise> promises = subject.take(C, Message.Promise.class);
    assertThat(promises).hasSize(1);
    assertThat(promises.getFirst().accepted()).isEqualTo(subject.chosen);
    assertThat(promises.getFirst().chosen()).isEqualTo(1);
  }

  @Test
  void reportsEntriesMissingFromDiskAsTruncated() {
    Subject subject = Subject.leader();
    subject.receive(C, new Message.Prepare(new Ballot(9, C), 1, null));
    subject.sync();
    subject.participant.fetched(subject.fetches.getFirst(), null, subject.now);
    subject.receive(C, new Message.Prepare(new Ballot(9, C), 1, null));
    assertThat(subject.take(C, Message.Promise.class).getFirst().truncated()).isEqualTo(1);
  }
}
