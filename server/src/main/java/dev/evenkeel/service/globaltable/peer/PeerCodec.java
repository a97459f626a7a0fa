package dev.evenkeel.service.globaltable.peer;

import com.github.luben.zstd.Zstd;
import com.github.luben.zstd.ZstdException;
import dev.evenkeel.cluster.catalogue.RegionHistory;
import dev.evenkeel.cluster.message.ErrorCodec;
import dev.evenkeel.cluster.message.VersionPage;
import dev.evenkeel.cluster.message.VersionedItem;
import dev.evenkeel.data.codec.GlobalTableCodec;
import dev.evenkeel.data.codec.WireReader;
import dev.evenkeel.data.codec.WireWriter;
import dev.evenkeel.data.model.AttributeValue.Bytes;
import dev.evenkeel.data.model.GlobalDefinition;
import dev.evenkeel.data.model.Limits;
import dev.evenkeel.platform.environment.PeerTransport;
import java.io.IOException;
import java.util.List;

/// Encodes the messages between regions. The package documentation describes the format.
public final class PeerCodec {
  private static final int VERSION = 0x01;

  private static final int PAIR = 0x01;
  private static final int PROBE = 0x02;
  private static final int EXCHANGE = 0x03;
  private static final int PROPOSE = 0x04;
  private static final int REPLICATE = 0x05;
  private static final int COMPARE = 0x06;
  private static final int REWRITE = 0x07;
  private static final int SCALE = 0x08;
  private static final int CALL_BACK = 0x09;
  private static final int STAMPED = 0x0a;
  private static final int IDENTIFY = 0x0b;
  private static final int REJOIN = 0x0c;
  private static final int DONE = 0x40;
  private static final int FAILURE = 0x41;
  private static final int PAIRED = 0x42;
  private static final int STATE = 0x43;
  private static final int ABSENT = 0x44;
  private static final int REPLICATED = 0x45;
  private static final int DIFFERENT = 0x46;
  private static final int SCALED = 0x47;
  private static final int UNIDENTIFIED = 0x48;
  private static final int IDENTIFIED = 0x49;

  private static final int BYTES_TYPICAL = 512;
  private static final int COMPRESSION_LEVEL = 1;

  /// The most bytes that the items of one request may take once they are decompressed.
  private static final int ITEM_BYTES_MAX = 12 << 20;

  private static final int SETTINGS_MAX = 2 * (1 + Limits.PARTITIONED_INDEXES_MAX);

  /// A message with the ID of the region that it is meant for.
  public record Request(String regionId, PeerMessage message) {}

  private PeerCodec() {}

  public static byte[] encode(Request request) {
    return write(
            request.message, new WireWriter(BYTES_TYPICAL).int8(VERSION).text(request.regionId))
        .finish();
  }

  public static byte[] encode(PeerMessage response) {
    return write(response, new WireWriter(BYTES_TYPICAL).int8(VERSION)).finish();
  }

  public static Request decodeRequest(byte[] bytes) throws IOException {
    WireReader in = new WireReader(bytes);
    in.version(VERSION);
    String regionId = in.text();
    int kind = in.int8();
    return new Request(
        regionId,
        kind == STAMPED
            ? new PeerMessage.Stamped(in.int64(), in.int64(), read(in.int8(), in))
            : read(kind, in));
  }

  public static PeerMessage decode(byte[] response) throws IOException {
    WireReader in = new WireReader(response);
    in.version(VERSION);
    return read(in.int8(), in);
  }

  private static WireWriter write(PeerMessage message, WireWriter out) {
    switch (message) {
      case PeerMessage.Pair(var at) ->
          out.int8(PAIR)
              .text(at.region())
              .text(at.regionId())
              .text(at.url())
              .text(at.authority())
              .text(at.keyId())
              .text(at.secret());
      case PeerMessage.Paired(var keyId, var secret) -> out.int8(PAIRED).text(keyId).text(secret);
      case PeerMessage.Probe(var table, var regions) ->
          out.int8(PROBE).text(table).list(regions, out::text);
      case PeerMessage.Exchange(var link, var sender, int partitions) ->
          GlobalTableCodec.write(sender, start(EXCHANGE, link, out)).varint(partitions);
      case PeerMessage.State state -> {
        GlobalTableCodec.write(state.global(), out.int8(STATE))
            .bool(state.isIdle())
            .bool(state.isDeletionProtected());
        state.report().write(out).int64(state.wallMicros());
      }
      case PeerMessage.Absent(boolean isNameTaken) -> out.int8(ABSENT).bool(isNameTaken);
      case PeerMessage.Propose(var link, var next) ->
          GlobalTableCodec.write(next, start(PROPOSE, link, out));
      case PeerMessage.Replicate(var link, var items) ->
          compress(items, start(REPLICATE, link, out));
      case PeerMessage.Replicated(var failed, var reason) ->
          out.int8(REPLICATED).list(failed, out::varint).text(reason);
      case PeerMessage.Compare(var link, var from, var to, long floor, var digest) ->
          start(COMPARE, link, out)
              .bytes(from.array())
              .bytes(to.array())
              .int64(floor)
              .bytes(digest.array());
      case PeerMessage.Different(var page) -> page.write(out.int8(DIFFERENT));
      case PeerMessage.Rewrite(var link, var keys) ->
          start(REWRITE, link, out).list(keys, out::item);
      case PeerMessage.Scale(var link, var changes) ->
          start(SCALE, link, out).list(changes, each -> each.write(out));
      case PeerMessage.Scaled(var settings) ->
          out.int8(SCALED).list(settings, each -> each.write(out));
      case PeerMessage.Stamped(long run, long witnessed, var request) ->
          write(request, out.int8(STAMPED).int64(run).int64(witnessed));
      case PeerMessage.Unidentified _ -> out.int8(UNIDENTIFIED);
      case PeerMessage.Identify(var runs) -> out.int8(IDENTIFY).list(runs, out::int64);
      case PeerMessage.Identified(var runs) -> out.int8(IDENTIFIED).list(runs, out::int64);
      case PeerMessage.Rejoin(var link) -> start(REJOIN, link, out);
      case PeerMessage.CallBack _ -> out.int8(CALL_BACK);
      case PeerMessage.Done _ -> out.int8(DONE);
      case PeerMessage.Failure(var error) -> ErrorCodec.write(error, out.int8(FAILURE));
    }
    return out;
  }

  private static PeerMessage read(int kind, WireReader in) throws IOException {
    PeerMessage message =
        switch (kind) {
          case PAIR ->
              new PeerMessage.Pair(
                  new PeerTransport.Address(
                      in.text(), in.text(), in.text(), in.text(), in.text(), in.text()));
          case PAIRED -> new PeerMessage.Paired(in.text(), in.text());
          case PROBE ->
              new PeerMessage.Probe(in.text(), in.list(GlobalDefinition.REPLICAS_MAX, in::text));
          case EXCHANGE ->
              new PeerMessage.Exchange(link(in), GlobalTableCodec.table(in), in.varint());
          case STATE ->
              new PeerMessage.State(
                  GlobalTableCodec.table(in),
                  in.bool(),
                  in.bool(),
                  RegionReport.read(in),
                  in.int64());
          case ABSENT -> new PeerMessage.Absent(in.bool());
          case PROPOSE -> new PeerMessage.Propose(link(in), GlobalTableCodec.definition(in));
          case REPLICATE -> new PeerMessage.Replicate(link(in), decompress(in));
          case REPLICATED ->
              new PeerMessage.Replicated(in.list(PeerMessage.ITEMS_MAX, in::varint), in.text());
          case COMPARE ->
              new PeerMessage.Compare(
                  link(in),
                  new Bytes(in.bytes()),
                  new Bytes(in.bytes()),
                  in.int64(),
                  new Bytes(in.bytes()));
          case DIFFERENT -> new PeerMessage.Different(VersionPage.read(in));
          case REWRITE ->
              new PeerMessage.Rewrite(link(in), in.list(PeerMessage.KEYS_MAX, in::item));
          case SCALE ->
              new PeerMessage.Scale(link(in), in.list(SETTINGS_MAX, () -> ScalingSetting.read(in)));
          case SCALED ->
              new PeerMessage.Scaled(in.list(SETTINGS_MAX, () -> ScalingSetting.read(in)));
          case UNIDENTIFIED -> new PeerMessage.Unidentified();
          case IDENTIFY -> new PeerMessage.Identify(in.list(RegionHistory.RUNS_MAX, in::int64));
          case IDENTIFIED -> new PeerMessage.Identified(in.list(RegionHistory.RUNS_MAX, in::int64));
          case REJOIN -> new PeerMessage.Rejoin(link(in));
          case CALL_BACK -> new PeerMessage.CallBack();
          case DONE -> new PeerMessage.Done();
          case FAILURE -> new PeerMessage.Failure(ErrorCodec.read(in));
          default ->
              throw in.malformed(
                  "unknown peer message " + kind + "; the other region may run a later release");
        };
    in.end();
    return message;
  }

  private static WireWriter start(int kind, PeerMessage.Link link, WireWriter out) {
    return out.int8(kind)
        .text(link.table())
        .int64(link.id())
        .varint(link.sender())
        .varint(link.receiver());
  }

  private static PeerMessage.Link link(WireReader in) throws IOException {
    return new PeerMessage.Link(in.text(), in.int64(), in.varint(), in.varint());
  }

  /// Writes the length of the encoded items, followed by them as one Zstandard frame.
  private static void compress(List<VersionedItem> items, WireWriter out) {
    WireWriter plain =
        new WireWriter(Integer.BYTES + items.stream().mapToInt(VersionedItem::bytes).sum());
    byte[] bytes = plain.list(items, item -> item.write(plain)).finish();
    out.varint(bytes.length).bytes(Zstd.compress(bytes, COMPRESSION_LEVEL));
  }

  private static List<VersionedItem> decompress(WireReader in) throws IOException {
    int length = in.varint();
    if (length > ITEM_BYTES_MAX) {
      throw in.malformed("items of " + length + " bytes");
    }
    try {
      WireReader plain = new WireReader(Zstd.decompress(in.bytes(), length));
      List<VersionedItem> items =
          plain.list(PeerMessage.ITEMS_MAX, () -> VersionedItem.read(plain));
      plain.end();
      return items;
    } catch (ZstdException e) {
      throw in.malformed(String.valueOf(e.getMessage()));
    }
  }
}
