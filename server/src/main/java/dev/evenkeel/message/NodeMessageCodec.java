package dev.evenkeel.message;

import dev.evenkeel.model.AttributeValue.Bytes;
import dev.evenkeel.model.Partition;
import dev.evenkeel.paxos.AcceptorRecord;
import dev.evenkeel.paxos.Ballot;
import dev.evenkeel.paxos.Configuration;
import dev.evenkeel.paxos.Disks;
import dev.evenkeel.paxos.MessageFormat;
import dev.evenkeel.paxos.RecordFormat;
import dev.evenkeel.paxos.SupportFormat;
import dev.evenkeel.rpc.MessageCodec;
import dev.evenkeel.rpc.MessageInput;
import dev.evenkeel.rpc.MessageOutput;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/// Encodes messages between storage nodes. The package documentation describes the format.
public final class NodeMessageCodec implements MessageCodec<NodeMessage> {
  static final int BEAT = 1;
  static final int SUPPORTS = 2;
  static final int FAREWELL = 3;
  static final int PROTOCOL = 4;
  static final int NO_SUCH_REPLICA = 5;
  static final int NOT_MEMBER = 6;
  static final int LEADS = 7;
  static final int ASK = 8;
  static final int ANSWER = 9;
  // Kinds 10 to 12, 19, 20 and 22 were used by the first protocol version.
  static final int OPEN = 13;
  static final int DROP = 14;
  static final int HAS = 15;
  static final int DONE = 16;
  static final int FETCH = 17;
  static final int PIECE = 18;
  static final int SPARES = 21;
  static final int WRITE_OUT = 23;
  static final int NODES = 24;
  static final int KEYS = 25;
  static final int MOVE = 26;
  static final int FETCHING = 27;
  static final int FETCHED = 28;
  static final int WHERE = 29;
  static final int CLAIMS = 30;
  static final int ROUTES = 31;
  static final int COMPARE = 32;
  static final int COMPARED = 33;
  static final int HOW_SPREAD = 34;
  static final int SPREADS = 35;
  static final int CATALOGUE_AT = 36;
  static final int USES = 37;
  static final int GRANTS = 38;
  static final int PRELOADS = 39;
  static final int PRELOADED = 40;
  static final int WHICH_KEYS = 41;
  static final int USED_KEYS = 42;
  static final int GET_INVENTORY = 43;
  static final int INVENTORY_REPORT = 44;
  static final int GET_VERDICT = 45;
  static final int VERDICT_REPORT = 46;

  // Field numbers.
  private static final int KIND = 1;
  private static final int GROUP = 2;
  private static final int BODY = 3;
  private static final int CONFIGURATION = 4;
  private static final int NODE = 5;
  private static final int NUMBER = 6;
  private static final int FLAG = 7;
  private static final int TEXT = 8;
  private static final int NEXT = 9;
  private static final int TOTALS = 10;
  private static final int CHECKSUM = 11;
  private static final int STALLED = 12;
  private static final int TABLE = 13;
  private static final int FROM = 14;
  private static final int TO = 15;
  private static final int ROUND = 16;
  private static final int UNLED = 17;
  private static final int REPLICAS = 18;
  private static final int BYTES = 19;
  private static final int ZONE = 20;
  private static final int SLOW = 21;
  private static final int TARGET = 22;
  private static final int ROLE = 23;
  private static final int ROUTE = 24;
  private static final int PART = 25;
  private static final int QUESTION = 26;
  private static final int BUSY = 27;
  private static final int ADMITS = 28;
  private static final int VERSION = 29;
  private static final int SHED = 30;
  private static final int ARCHIVING = 31;
  private static final int LOSSY = 40;

  @Override
  public void encode(NodeMessage message, MessageOutput out) {
    switch (message) {
      case NodeMessage.Beat beat -> encode(beat, out);
      case NodeMessage.Supports(var given) -> kind(SUPPORTS, SupportFormat.encode(given), out);
      case NodeMessage.Farewell() -> out.varint(KIND, FAREWELL);
      case NodeMessage.WriteOut() -> out.varint(KIND, WRITE_OUT);
      case NodeMessage.Nodes(var roster) -> {
        out.varint(KIND, NODES);
        out.text(TEXT, roster.toString());
      }
      case NodeMessage.Keys(var ring) -> {
        out.varint(KIND, KEYS);
        out.text(TEXT, ring);
      }
      case NodeMessage.Move(long group, long generation, long from, long to) -> {
        kind(MOVE, group, out);
        out.varint(NUMBER, generation);
        out.fixed64(NODE, from);
        out.fixed64(TARGET, to);
      }
      case NodeMessage.Protocol(long group, var inner) -> {
        kind(PROTOCOL, group, out);
        out.bytes(BODY, MessageFormat.encode(inner));
      }
      case NodeMessage.NoSuchReplica(long group) -> kind(NO_SUCH_REPLICA, group, out);
      case NodeMessage.NotMember(long group, var configuration) -> {
        kind(NOT_MEMBER, group, out);
        configuration(configuration, out);
      }
      case NodeMessage.Leads(var route) -> {
        out.varint(KIND, LEADS);
        encode(route, out);
      }
      case NodeMessage.Ask(var request) -> kind(ASK, RequestCodec.encode(request), out);
      case NodeMessage.Answer(var outcome) -> kind(ANSWER, OutcomeCodec.encode(outcome), out);
      case NodeMessage.Open open -> encode(open, out);
      case NodeMessage.Drop(long group) -> kind(DROP, group, out);
      case NodeMessage.Has(long group) -> kind(HAS, group, out);
      case NodeMessage.Spares(long group) -> kind(SPARES, group, out);
      case NodeMessage.Fetching(long group) -> kind(FETCHING, group, out);
      case NodeMessage.Fetched(long bytes) -> {
        out.varint(KIND, FETCHED);
        out.varint(NUMBER, bytes);
      }
      case NodeMessage.Preloads(long group) -> kind(PRELOADS, group, out);
      case NodeMessage.Preloaded preloaded -> encode(preloaded, out);
      case NodeMessage.Where(var questions) -> {
        out.varint(KIND, WHERE);
        questions.forEach(question -> encode(question, out));
      }
      case NodeMessage.Claims(long group) -> kind(CLAIMS, group, out);
      case NodeMessage.Routes(var routes) -> {
        out.varint(KIND, ROUTES);
        nested(routes, out);
      }
      case NodeMessage.Compare(var prefix, long hash) -> {
        out.varint(KIND, COMPARE);
        out.bytes(FROM, prefix);
        out.fixed64(TARGET, hash);
      }
      case NodeMessage.Compared(var parts, var routes) -> {
        out.varint(KIND, COMPARED);
        parts.forEach(part -> encode(part, out));
        nested(routes, out);
      }
      case NodeMessage.CatalogueAt(long position) -> {
        out.varint(KIND, CATALOGUE_AT);
        out.fixed64(TARGET, position);
      }
      case NodeMessage.Uses(var uses) -> kind(USES, CapacityCodec.uses(uses), out);
      case NodeMessage.Grants(var grants) -> kind(GRANTS, CapacityCodec.grants(grants), out);
      case NodeMessage.WhichKeys(long table, boolean ofRegion) -> {
        kind(WHICH_KEYS, table, out);
        out.flag(FLAG, ofRegion);
      }
      case NodeMessage.UsedKeys(var keys) -> kind(USED_KEYS, CapacityCodec.keys(keys), out);
      case NodeMessage.GetInventory() -> out.varint(KIND, GET_INVENTORY);
      case NodeMessage.InventoryReport(var inventory) ->
          kind(INVENTORY_REPORT, HealthCodec.encode(inventory), out);
      case NodeMessage.GetVerdict(boolean isFresh, int hopsLeft) -> {
        out.varint(KIND, GET_VERDICT);
        out.flag(FLAG, isFresh);
        out.varint(NUMBER, hopsLeft);
      }
      case NodeMessage.VerdictReport(var verdict) ->
          kind(VERDICT_REPORT, HealthCodec.encode(verdict), out);
      case NodeMessage.HowSpread() -> out.varint(KIND, HOW_SPREAD);
      case NodeMessage.Spreads(var spread) -> {
        out.varint(KIND, SPREADS);
        out.text(TEXT, spread.toString());
      }
      case NodeMessage.Done(var problem) -> {
        out.varint(KIND, DONE);
        out.text(TEXT, problem);
      }
      case NodeMessage.Fetch fetch -> encode(fetch, out);
      case NodeMessage.Piece piece -> encode(piece, out);
    }
  }

  private static void kind(int kind, byte[] body, MessageOutput out) {
    out.varint(KIND, kind);
    out.bytes(BODY, body);
  }

  private static void kind(int kind, long group, MessageOutput out) {
    out.varint(KIND, kind);
    out.fixed64(GROUP, group);
  }

  /// Writes the configuration in its log record format, which includes the slot after which it
  /// takes effect.
  private static void configuration(Configuration configuration, MessageOutput out) {
    out.bytes(CONFIGURATION, RecordFormat.encode(new AcceptorRecord.Based(0, configuration)));
  }

  private static void encode(NodeMessage.Beat beat, MessageOutput out) {
    kind(BEAT, SupportFormat.encode(beat.heartbeat()), out);
    out.varint(NUMBER, beat.wallMicros());
    out.flag(FLAG, beat.disks().full());
    out.flag(STALLED, beat.disks().stalled());
    if (beat.disks().slow()) {
      out.flag(SLOW, true);
    }
    if (beat.about().replicas() > 0) {
      out.varint(REPLICAS, beat.about().replicas());
    }
    if (beat.about().bytes() > 0) {
      out.varint(BYTES, beat.about().bytes());
    }
    if (!beat.about().zone().isEmpty()) {
      out.text(ZONE, beat.about().zone());
    }
    pairs(BUSY, beat.about().busy(), out);
    pairs(SHED, beat.about().shed(), out);
    if (beat.about().admits()) {
      out.varint(ADMITS, 1);
    }
    @Nullable Archiving archiving = beat.about().archiving();
    if (archiving != null) {
      out.bytes(ARCHIVING, archiving.encode());
    }
    if (beat.about().version() != 0) {
      out.varint(VERSION, beat.about().version());
    }
    if (beat.about().lossy()) {
      out.flag(LOSSY, true);
    }
    if (beat.about().map() != About.Map.TOLD) {
      out.varint(ROLE, beat.about().map().number());
    }
  }

  private static void pairs(int field, SortedMap<Long, Long> pairs, MessageOutput out) {
    if (!pairs.isEmpty()) {
      ByteBuffer bytes = ByteBuffer.allocate(2 * Long.BYTES * pairs.size());
      pairs.forEach((key, value) -> bytes.putLong(key).putLong(value));
      out.bytes(field, bytes.array());
    }
  }

  private static void encode(Route route, MessageOutput out) {
    out.fixed64(GROUP, route.group());
    configuration(route.configuration(), out);
    out.fixed64(NODE, route.leader());
    out.varint(NUMBER, route.generation());
    encode(route.partition(), out);
  }

  private static void nested(List<Route> routes, MessageOutput out) {
    for (Route route : routes) {
      int begun = out.begin(ROUTE);
      encode(route, out);
      out.end(begun);
    }
  }

  private static void encode(Question question, MessageOutput out) {
    int begun = out.begin(QUESTION);
    out.fixed64(GROUP, question.group());
    out.bytes(FROM, question.key());
    out.fixed64(TARGET, question.stamp());
    out.end(begun);
  }

  private static void encode(MapPart part, MessageOutput out) {
    int begun = out.begin(PART);
    out.bytes(FROM, part.prefix());
    out.varint(REPLICAS, part.size());
    out.fixed64(TARGET, part.hash());
    out.end(begun);
  }

  /// Writes nothing if the partition is the whole table whose ID equals the group ID.
  private static void encode(Partition partition, MessageOutput out) {
    if (!partition.isWhole()) {
      out.fixed64(TABLE, partition.table());
      out.bytes(FROM, partition.from().array());
      out.bytes(TO, partition.to().array());
    }
  }

  private static void encode(NodeMessage.Open open, MessageOutput out) {
    kind(OPEN, open.group(), out);
    configuration(open.configuration(), out);
    out.varint(NUMBER, open.slot());
    out.flag(FLAG, open.joins());
    out.varint(ROUND, open.promised().round());
    out.fixed64(NODE, open.promised().node());
    if (open.unled()) {
      out.flag(UNLED, true);
    }
    encode(open.partition(), out);
  }

  private static void encode(NodeMessage.Preloaded preloaded, MessageOutput out) {
    out.varint(KIND, PRELOADED);
    out.varint(NUMBER, preloaded.bytes());
    out.flag(FLAG, preloaded.isDurable());
    out.text(TEXT, preloaded.problem());
  }

  private static void encode(NodeMessage.Fetch fetch, MessageOutput out) {
    kind(FETCH, fetch.group(), out);
    out.varint(NUMBER, fetch.bytesMax());
    out.bytes(NEXT, fetch.from());
  }

  private static void encode(NodeMessage.Piece piece, MessageOutput out) {
    out.varint(KIND, PIECE);
    out.bytes(BODY, piece.pairs());
    out.varint(NUMBER, piece.applied());
    out.text(TEXT, piece.problem());
    out.bytes(NEXT, piece.next());
    out.bytes(TOTALS, piece.totals());
    out.fixed32(CHECKSUM, piece.checksum());
  }

  @Override
  public NodeMessage decode(MessageInput in) throws IOException {
    return Fields.of(in).message();
  }

  /// The decoded fields of one message.
  private static final class Fields {
    private static final byte[] NO_BYTES = {};

    private int kind;
    private long group;
    private byte[] body = NO_BYTES;
    private @Nullable Configuration configuration;
    private long node;
    private long number;
    private boolean flag;
    private String text = "";
    private byte[] next = NO_BYTES;
    private byte[] totals = NO_BYTES;
    private int checksum;
    private boolean stalled;

    /// 0 means that the table ID equals the group ID.
    private long table;

    private byte[] from = NO_BYTES;
    private byte[] to = NO_BYTES;
    private long round;
    private boolean unled;
    private int replicas;
    private byte[] busy = NO_BYTES;
    private byte[] shed = NO_BYTES;
    private long bytes;
    private String zone = "";
    private boolean slow;
    private boolean lossy;
    private boolean admits;
    private @Nullable Archiving archiving;
    private int version;
    private long target;
    private int role;
    private final List<Route> routes = new ArrayList<>(0);
    private final List<MapPart> parts = new ArrayList<>(0);
    private final List<Question> questions = new ArrayList<>(0);

    static Fields of(MessageInput in) throws IOException {
      Fields fields = new Fields();
      while (in.next()) {
        fields.read(in);
      }
      return fields;
    }

    private void read(MessageInput in) throws IOException {
      switch (in.field()) {
        case KIND -> kind = in.count();
        case GROUP -> group = in.fixed64();
        case BODY -> body = in.bytes();
        case CONFIGURATION -> configuration = configuration(in.view());
        case NODE -> node = in.fixed64();
        case NUMBER -> number = in.varint();
        case FLAG -> flag = in.flag();
        case TEXT -> text = in.text();
        case NEXT -> next = in.bytes();
        case TOTALS -> totals = in.bytes();
        case CHECKSUM -> checksum = in.fixed32();
        case STALLED -> stalled = in.flag();
        case TABLE -> table = in.fixed64();
        case FROM -> from = in.bytes();
        case TO -> to = in.bytes();
        case ROUND -> round = in.varint();
        case UNLED -> unled = in.flag();
        case REPLICAS -> replicas = in.count();
        case BYTES -> bytes = in.varint();
        case ZONE -> zone = in.text();
        case SLOW -> slow = in.flag();
        case LOSSY -> lossy = in.flag();
        case TARGET -> target = in.fixed64();
        case ROLE -> role = in.count();
        case ADMITS -> admits = in.flag();
        case ARCHIVING -> archiving = Archiving.decode(in.bytes());
        case VERSION -> version = in.count();
        case BUSY -> busy = in.bytes();
        case SHED -> shed = in.bytes();
        case ROUTE -> routes.add(Fields.of(in.message()).route());
        case PART -> parts.add(Fields.of(in.message()).part());
        case QUESTION -> questions.add(Fields.of(in.message()).question());
        default -> {}
      }
    }

    private static SortedMap<Long, Long> pairs(byte[] field) {
      ByteBuffer bytes = ByteBuffer.wrap(field);
      SortedMap<Long, Long> pairs = new TreeMap<>();
      while (bytes.remaining() >= 2 * Long.BYTES) {
        pairs.put(bytes.getLong(), bytes.getLong());
      }
      return pairs;
    }

    private static Configuration configuration(ByteBuffer bytes) throws IOException {
      if (RecordFormat.decode(bytes) instanceof AcceptorRecord.Based(long _, var configuration)) {
        return configuration;
      }
      throw new IOException("message is missing its configuration");
    }

    NodeMessage message() throws IOException {
      return switch (kind) {
        case BEAT ->
            new NodeMessage.Beat(
                SupportFormat.decodeHeartbeat(ByteBuffer.wrap(body)),
                number,
                new Disks.State(flag, stalled, slow),
                new About(
                    zone,
                    replicas,
                    bytes,
                    pairs(busy),
                    pairs(shed),
                    About.Map.of(role),
                    admits,
                    archiving,
                    version,
                    lossy));
        case SUPPORTS ->
            new NodeMessage.Supports(SupportFormat.decodeSupported(ByteBuffer.wrap(body)));
        case FAREWELL -> new NodeMessage.Farewell();
        case WRITE_OUT -> new NodeMessage.WriteOut();
        case NODES -> new NodeMessage.Nodes(roster());
        case KEYS -> new NodeMessage.Keys(text);
        case MOVE -> new NodeMessage.Move(group, number, node, target);
        case PROTOCOL -> new NodeMessage.Protocol(group, MessageFormat.decode(body));
        case NO_SUCH_REPLICA -> new NodeMessage.NoSuchReplica(group);
        case NOT_MEMBER -> new NodeMessage.NotMember(group, configuration());
        case LEADS -> new NodeMessage.Leads(route());
        case ASK -> new NodeMessage.Ask(RequestCodec.decode(body));
        case ANSWER -> new NodeMessage.Answer(OutcomeCodec.decode(body));
        case OPEN ->
            new NodeMessage.Open(
                partition(), number, flag, configuration(), new Ballot(round, node), unled);
        case DROP -> new NodeMessage.Drop(group);
        case HAS -> new NodeMessage.Has(group);
        case SPARES -> new NodeMessage.Spares(group);
        case FETCHING -> new NodeMessage.Fetching(group);
        case FETCHED -> new NodeMessage.Fetched(number);
        case PRELOADS -> new NodeMessage.Preloads(group);
        case PRELOADED -> new NodeMessage.Preloaded(number, flag, text);
        case WHERE -> new NodeMessage.Where(questions);
        case CLAIMS -> new NodeMessage.Claims(group);
        case ROUTES -> new NodeMessage.Routes(routes);
        case COMPARE -> new NodeMessage.Compare(from, target);
        case COMPARED -> new NodeMessage.Compared(parts, routes);
        case CATALOGUE_AT -> new NodeMessage.CatalogueAt(target);
        case USES -> new NodeMessage.Uses(CapacityCodec.uses(body));
        case GRANTS -> new NodeMessage.Grants(CapacityCodec.grants(body));
        case WHICH_KEYS -> new NodeMessage.WhichKeys(group, flag);
        case USED_KEYS -> new NodeMessage.UsedKeys(CapacityCodec.keys(body));
        case GET_INVENTORY -> new NodeMessage.GetInventory();
        case INVENTORY_REPORT -> new NodeMessage.InventoryReport(HealthCodec.inventory(body));
        case GET_VERDICT -> new NodeMessage.GetVerdict(flag, (int) number);
        case VERDICT_REPORT -> new NodeMessage.VerdictReport(HealthCodec.verdict(body));
        case HOW_SPREAD -> new NodeMessage.HowSpread();
        case SPREADS -> new NodeMessage.Spreads(spread());
        case DONE -> new NodeMessage.Done(text);
        case FETCH -> new NodeMessage.Fetch(group, next, bytesMax());
        case PIECE -> new NodeMessage.Piece(text, number, totals, body, next, checksum);
        default -> throw new IOException("unknown node message kind " + kind);
      };
    }

    private Route route() throws IOException {
      return new Route(partition(), node, number, configuration());
    }

    private MapPart part() {
      return new MapPart(from, replicas, target);
    }

    private Question question() {
      return new Question(group, from, target);
    }

    private Spread spread() throws IOException {
      try {
        return Spread.parse(text);
      } catch (IllegalArgumentException e) {
        throw new IOException(e);
      }
    }

    private Roster roster() throws IOException {
      try {
        return Roster.parse(text);
      } catch (IllegalArgumentException e) {
        throw new IOException(e);
      }
    }

    private Partition partition() {
      return table == 0
          ? Partition.whole(group)
          : new Partition(group, table, new Bytes(from), new Bytes(to));
    }

    private Configuration configuration() throws IOException {
      if (configuration == null) {
        throw new IOException("message is missing its configuration");
      }
      return configuration;
    }

    private int bytesMax() throws IOException {
      if (number < 0 || number > Integer.MAX_VALUE) {
        throw new IOException("invalid chunk size: " + number + " bytes");
      }
      return (int) number;
    }
  }
}
