package dev.evenkeel.cluster.message;

import dev.evenkeel.data.codec.WireReader;
import dev.evenkeel.data.codec.WireWriter;
import dev.evenkeel.data.model.AttributeValue.Bytes;
import java.io.IOException;
import java.util.List;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// What a partition of a global table has sent to one peer region. Times are epoch microseconds.
///
/// @param peer the peer's replica number
/// @param sent the position up to which the peer has acknowledged the change records; null until
///   the link starts
/// @param sentMicros the commit time up to which the peer has the partition's writes, unless a pass
///   is owed
/// @param lagMicros the longest time from a commit to its acknowledgement since the previous save
/// @param found the damage that the current pass has found
/// @param known the damage that the previous pass found
public record LinkState(
    int peer,
    @Nullable ChangePosition sent,
    long sentMicros,
    long lagMicros,
    Pass pass,
    List<Damage> found,
    List<Damage> known) {
  /// The most keys that one pass names.
  public static final int DAMAGE_MAX = 20;

  /// Encoded by list index, so only append new values.
  private static final List<Stage> STAGES =
      List.of(Stage.WAITING, Stage.OWED, Stage.VERIFYING, Stage.DONE);

  /// The state of a pass.
  public enum Stage {
    /// The pass is owed, but some region has not installed the membership yet.
    WAITING,
    /// The peer may be missing versions until the pass ends.
    OWED,
    VERIFYING,
    DONE
  }

  /// A comparison of the whole partition with the peer.
  ///
  /// @param round increases with each start, so that an earlier pass cannot record progress
  /// @param from the position at which the pass continues
  public record Pass(Stage stage, long round, Bytes from) {
    static final Pass FIRST = new Pass(Stage.WAITING, 0, new Bytes(new byte[0]));

    public boolean isOwed() {
      return stage == Stage.WAITING || stage == Stage.OWED;
    }

    public boolean isRunning() {
      return stage == Stage.OWED || stage == Stage.VERIFYING;
    }
  }

  public LinkState {
    found = List.copyOf(found);
    known = List.copyOf(known);
  }

  public static LinkState of(int peer) {
    return new LinkState(peer, null, 0, 0, Pass.FIRST, List.of(), List.of());
  }

  /// Returns the damage of the current and the previous pass.
  public List<Damage> damage() {
    return merged(found, known);
  }

  private static List<Damage> merged(List<Damage> first, List<Damage> second) {
    return Stream.concat(first.stream(), second.stream()).distinct().limit(DAMAGE_MAX).toList();
  }

  /// Records an acknowledgement, unless the link is already further.
  public LinkState acknowledged(ChangePosition position, long micros, long lag) {
    return sent == null
        ? this
        : new LinkState(
            peer, sent.max(position), Math.max(sentMicros, micros), lag, pass, found, known);
  }

  /// Skips the change records up to a position. A pass must then send their items.
  public LinkState skippedTo(ChangePosition position, long micros) {
    return new LinkState(peer, position, micros, 0, pass, found, known)
        .starting(pass.stage == Stage.WAITING ? Stage.WAITING : Stage.OWED);
  }

  /// Starts a pass from the beginning.
  public LinkState starting(Stage stage) {
    return new LinkState(
        peer,
        sent,
        sentMicros,
        lagMicros,
        new Pass(stage, pass.round + 1, Pass.FIRST.from),
        List.of(),
        damage());
  }

  /// Records the progress of a pass, unless it has ended or been restarted.
  ///
  /// @param next the position at which the pass continues; empty at the end
  public LinkState compared(long round, Bytes next, List<Damage> more) {
    if (round != pass.round || !pass.isRunning()) {
      return this;
    }
    return next.length() == 0
        ? new LinkState(
            peer,
            sent,
            sentMicros,
            lagMicros,
            new Pass(Stage.DONE, round, next),
            List.of(),
            merged(found, more))
        : new LinkState(
            peer,
            sent,
            sentMicros,
            lagMicros,
            new Pass(pass.stage, round, next),
            merged(found, more),
            known);
  }

  void write(WireWriter out) {
    out.varint(peer).bool(sent != null);
    if (sent != null) {
      out.int64(sent.slot()).varint(sent.number());
    }
    out.int64(sentMicros)
        .int64(lagMicros)
        .oneOf(STAGES, pass.stage)
        .int64(pass.round)
        .bytes(pass.from.array());
    out.list(found, each -> each.write(out)).list(known, each -> each.write(out));
  }

  static LinkState read(WireReader in) throws IOException {
    return new LinkState(
        in.varint(),
        in.bool() ? new ChangePosition(in.int64(), in.varint()) : null,
        in.int64(),
        in.int64(),
        new Pass(in.oneOf(STAGES), in.int64(), new Bytes(in.bytes())),
        in.list(DAMAGE_MAX, () -> Damage.read(in)),
        in.list(DAMAGE_MAX, () -> Damage.read(in)));
  }
}
