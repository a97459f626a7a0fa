package dev.evenkeel.cluster.message;

import dev.evenkeel.cluster.message.HealthVerdict.Problem;
import dev.evenkeel.data.codec.WireReader;
import dev.evenkeel.data.codec.WireWriter;
import dev.evenkeel.engine.paxos.Configuration;
import dev.evenkeel.engine.paxos.Member;
import dev.evenkeel.engine.paxos.PeerDisks;
import java.io.IOException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;

/// The wire format of inventories and health verdicts. The package documents the layout.
final class HealthCodec {
  private static final int BYTES_TYPICAL = 256;

  // The position in each list is the value on the wire: add new constants at the end.
  private static final List<Inventory.State> REPLICA_STATES =
      List.of(
          Inventory.State.INCOMPLETE,
          Inventory.State.FOLLOWER,
          Inventory.State.LEADER,
          Inventory.State.SPLIT_PARENT);
  private static final List<HealthVerdict.State> STATES =
      List.of(
          HealthVerdict.State.HEALTHY,
          HealthVerdict.State.AT_RISK,
          HealthVerdict.State.FAILING,
          HealthVerdict.State.UNKNOWN);
  private static final List<HealthVerdict.FailureDomain> DOMAINS =
      List.of(
          HealthVerdict.FailureDomain.ZONE,
          HealthVerdict.FailureDomain.NODE,
          HealthVerdict.FailureDomain.NOTHING);

  // The kinds of member. The last exists since cluster version 6.
  private static final int LOG = 0;
  private static final int STORAGE = 1;
  private static final int STAND_IN = 2;

  private HealthCodec() {}

  static byte[] encode(Inventory inventory) {
    PeerDisks.State disks = inventory.disks();
    WireWriter out =
        new WireWriter(BYTES_TYPICAL).bool(disks.full()).bool(disks.stalled()).bool(disks.slow());
    out.varint(inventory.peers().size());
    inventory.peers().forEach(out::int64);
    out.varint(inventory.replicas().size());
    // Most groups have the same members, so each distinct list is written once and then referenced
    // by number.
    Map<List<Member>, Integer> numbers = new HashMap<>();
    inventory
        .replicas()
        .forEach((group, replica) -> {
          List<Member> members = replica.configuration().members();
          out.int64(group)
              .int8(REPLICA_STATES.indexOf(replica.state()))
              .int64(replica.appliedSlot());
          out.int64(replica.configuration().generation());
          out.varint(numbers.getOrDefault(members, numbers.size()));
          if (numbers.putIfAbsent(members, numbers.size()) == null) {
            out.varint(members.size());
            members.forEach(each -> write(each, out));
          }
        });
    return out.finish();
  }

  private static void write(Member member, WireWriter out) {
    out.int64(member.node());
    if (member.standIn() instanceof Member.StandIn(long absent, boolean waits)) {
      out.int8(STAND_IN).int64(absent).bool(waits);
    } else {
      out.int8(member.kind() == Member.Kind.STORAGE ? STORAGE : LOG);
    }
  }

  private static Member member(WireReader in) throws IOException {
    long node = in.int64();
    return switch (in.int8()) {
      case LOG -> new Member(node, Member.Kind.LOG);
      case STORAGE -> new Member(node, Member.Kind.STORAGE);
      case STAND_IN -> new Member(node, Member.Kind.LOG, new Member.StandIn(in.int64(), in.bool()));
      default -> throw in.malformed("invalid member kind in an inventory");
    };
  }

  static Inventory inventory(byte[] bytes) throws IOException {
    WireReader in = new WireReader(bytes);
    PeerDisks.State disks = new PeerDisks.State(in.bool(), in.bool(), in.bool());
    SortedSet<Long> peers = new TreeSet<>();
    for (int left = in.count(); left > 0; left--) {
      peers.add(in.int64());
    }
    Map<Long, Inventory.Replica> replicas = new TreeMap<>();
    List<List<Member>> seen = new ArrayList<>();
    for (int left = in.count(); left > 0; left--) {
      replicas.put(
          in.int64(),
          new Inventory.Replica(constant(REPLICA_STATES, in), in.int64(), configuration(seen, in)));
    }
    in.end();
    return new Inventory(disks, peers, replicas);
  }

  /// @param seen the member lists that were read so far
  private static Configuration configuration(List<List<Member>> seen, WireReader in)
      throws IOException {
    long generation = in.int64();
    int number = in.varint();
    if (number == seen.size()) {
      List<Member> members = new ArrayList<>();
      for (int left = in.count(); left > 0; left--) {
        members.add(member(in));
      }
      seen.add(members);
    }
    try {
      return new Configuration(generation, seen.get(number));
    } catch (IllegalArgumentException | IndexOutOfBoundsException _) {
      throw in.malformed("invalid members in an inventory");
    }
  }

  static byte[] encode(HealthVerdict verdict) {
    WireWriter out = new WireWriter(BYTES_TYPICAL);
    out.int8(STATES.indexOf(verdict.state())).int8(DOMAINS.indexOf(verdict.tolerates()));
    out.varint(verdict.problems().size());
    for (Problem each : verdict.problems()) {
      out.text(each.subject()).text(each.kind()).text(each.message()).text(each.resolvedMessage());
    }
    out.varint(verdict.indispensable().size());
    verdict.indispensable().forEach((node, reason) -> out.varint(node).text(reason));
    return out.finish();
  }

  static HealthVerdict verdict(byte[] bytes) throws IOException {
    WireReader in = new WireReader(bytes);
    HealthVerdict.State state = constant(STATES, in);
    HealthVerdict.FailureDomain tolerates = constant(DOMAINS, in);
    List<Problem> problems = new ArrayList<>();
    for (int left = in.count(); left > 0; left--) {
      problems.add(new Problem(in.text(), in.text(), in.text(), in.text()));
    }
    SortedMap<Integer, String> indispensable = new TreeMap<>();
    for (int left = in.count(); left > 0; left--) {
      indispensable.put(in.varint(), in.text());
    }
    in.end();
    return new HealthVerdict(state, tolerates, problems, indispensable);
  }

  private static <E> E constant(List<E> values, WireReader in) throws IOException {
    int position = in.int8();
    if (position < 0 || position >= values.size()) {
      throw in.malformed("unknown state " + position);
    }
    return values.get(position);
  }
}
