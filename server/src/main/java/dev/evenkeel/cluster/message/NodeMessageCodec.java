package dev.evenkeel.cluster.message;

import dev.evenkeel.data.model.AttributeValue.Bytes;
import dev.evenkeel.data.model.Partition;
import dev.evenkeel.engine.paxos.AcceptorRecord;
import dev.evenkeel.engine.paxos.Ballot;
import dev.evenkeel.engine.paxos.Configuration;
import dev.evenkeel.engine.paxos.MessageFormat;
import dev.evenkeel.engine.paxos.PeerDisks;
import dev.evenkeel.engine.paxos.RecordFormat;
import dev.evenkeel.engine.paxos.SupportFormat;
import dev.evenkeel.engine.rpc.MessageCodec;
import dev.evenkeel.engine.rpc.MessageInput;
import dev.evenkeel.engine.rpc.MessageOutput;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/// Encodes messages between storage nodes. The package documentation describes the format.
public final class NodeMessageCodec implements MessageCodec<NodeMessage> {
  static final int HEARTBEAT = 1;
  static final int SUPPORTS = 2;
  static final int SHUTTING_DOWN = 3;
  static final int PROTOCOL = 4;
  static final int NO_SUCH_REPLICA = 5;
  static final int NOT_MEMBER = 6;
  static final int ROUTE_UPDATE = 7;
  static final int REPLICA_REQUEST = 8;
  static final int REPLICA_RESPONSE = 9;
  // Kinds 10 to 12, 19, 20 and 22 were used by the first protocol version.
  static final int OPEN = 13;
  static final int DROP = 14;
  static final int HAS_REPLICA = 15;
  static final int DONE = 16;
  static final int FETCH = 17;
  static final int SNAPSHOT_CHUNK = 18;
  static final int MAY_REMOVE_REPLICA = 21;
  static final int FLUSH = 23;
  static final int NODES = 24;
  static final int KEYS = 25;
  static final int MOVE = 26;
  static final int FETCHING = 27;
  static final int FETCHED = 28;
  static final int GET_ROUTES = 29;
  static final int CONFIRM_LEADER = 30;
  static final int ROUTES = 31;
  static final int COMPARE = 32;
  static final int COMPARED = 33;
  static final int GET_DISTRIBUTION = 34;
  static final int DISTRIBUTION = 35;
  static final int CATALOGUE_AT = 36;
  static final int USAGE_REPORT = 37;
  static final int GRANTS = 38;
  static final int PRELOAD = 39;
  static final int PRELOADED = 40;
  static final int GET_HOT_KEYS = 41;
  static final int HOT_KEYS = 42;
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
  private static final int LEADERLESS = 17;
  private static final int REPLICAS = 18;
  private static final int BYTES = 19;
  private static final int ZONE = 20;
  private static final int SLOW = 21;
  private static final int TARGET = 22;
  private static final int ROLE = 23;
  private static final int ROUTE = 24;
  private static final int RANGE = 25;
  private static final int QUERY = 26;
  private static final int BUSY = 27;
  private static final int ADMITS = 28;
  private static final int VERSION = 29;
  private static final int SHED = 30;
  private static final int ARCHIVE_REPORT = 31;
  private static final int LOSSY = 40;

  @Override
  public void encode(NodeMessage message, MessageOutput out) {
    switch (message) {
      case NodeMessage.Heartbeat heartbeat -> encode(heartbeat, out);
      case NodeMessage.Supports(var given) -> kind(SUPPORTS, SupportFormat.encode(given), out);
      case NodeMessage.ShuttingDown() -> out.varint(KIND, SHUTTING_DOWN);
      case NodeMessage.Flush() -> out.varint(KIND, FLUSH);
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
      case NodeMessage.RouteUpdate(var route) -> {
        out.varint(KIND, ROUTE_UPDATE);
        encode(route, out);
      }
      case NodeMessage.ReplicaRequest(var request) ->
          kind(REPLICA_REQUEST, RequestCodec.encode(request), out);
      case NodeMessage.ReplicaResponse(var outcome) ->
          kind(REPLICA_RESPONSE, OutcomeCodec.encode(outcome), out);
      case NodeMessage.Open open -> encode(open, out);
      case NodeMessage.Drop(long group) -> kind(DROP, group, out);
      case NodeMessage.HasReplica(long group) -> kind(HAS_REPLICA, group, out);
      case NodeMessage.MayRemoveReplica(long group) -> kind(MAY_REMOVE_REPLICA, group, out);
      case NodeMessage.Fetching(long group) -> kind(FETCHING, group, out);
      case NodeMessage.Fetched(long bytes) -> {
        out.varint(KIND, FETCHED);
        out.varint(NUMBER, bytes);
      }
      case NodeMessage.Preload(long group) -> kind(PRELOAD, group, out);
      case NodeMessage.Preloaded preloaded -> encode(preloaded, out);
      case NodeMessage.GetRoutes(var queries) -> {
        out.varint(KIND, GET_ROUTES);
        queries.forEach(query -> encode(query, out));
      }
      case NodeMessage.ConfirmLeader(long group) -> kind(CONFIRM_LEADER, group, out);
      case NodeMessage.Routes(var routes) -> {
        out.varint(KIND, ROUTES);
        nested(routes, out);
      }
      case NodeMessage.Compare(var prefix, long hash) -> {
        out.varint(KIND, COMPARE);
        out.bytes(FROM, prefix);
        out.fixed64(TARGET, hash);
      }
      case NodeMessage.Compared(var ranges, var routes) -> {
        out.varint(KIND, COMPARED);
        ranges.forEach(range -> encode(range, out));
        nested(routes, out);
      }
      case NodeMessage.CatalogueAt(long position) -> {
        out.varint(KIND, CATALOGUE_AT);
        out.fixed64(TARGET, position);
      }
      case NodeMessage.UsageReport(var usages) ->
          kind(USAGE_REPORT, CapacityCodec.usages(usages), out);
      case NodeMessage.Grants(var grants) -> kind(GRANTS, CapacityCodec.grants(grants), out);
      case NodeMessage.GetHotKeys(long table, boolean regionWide) -> {
        kind(GET_HOT_KEYS, table, out);
        out.flag(FLAG, regionWide);
      }
      case NodeMessage.HotKeys(var keys) -> kind(HOT_KEYS, CapacityCodec.keys(keys), out);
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
      case NodeMessage.GetDistribution() -> out.varint(KIND, GET_DISTRIBUTION);
      case NodeMessage.Distribution(var distribution) -> {
        out.varint(KIND, DISTRIBUTION);
        out.text(TEXT, distribution.toString());
      }
      case NodeMessage.Done(var problem) -> {
        out.varint(KIND, DONE);
        out.text(TEXT, problem);
      }
      case NodeMessage.Fetch fetch -> encode(fetch, out);
      case NodeMessage.SnapshotChunk chunk -> encode(chunk, out);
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

  private static void encode(NodeMessage.Heartbeat heartbeat, MessageOutput out) {
    kind(HEARTBEAT, SupportFormat.encode(heartbeat.heartbeat()), out);
    out.varint(NUMBER, heartbeat.wallMicros());
    out.flag(FLAG, heartbeat.disks().full());
    out.flag(STALLED, heartbeat.disks().stalled());
    if (heartbeat.disks().slow()) {
      out.flag(SLOW, true);
    }
    if (heartbeat.report().replicas() > 0) {
      out.varint(REPLICAS, heartbeat.report().replicas());
    }
    if (heartbeat.report().bytes() > 0) {
      out.varint(BYTES, heartbeat.report().bytes());
    }
    if (!heartbeat.report().zone().isEmpty()) {
      out.text(ZONE, heartbeat.report().zone());
    }
    pairs(BUSY, heartbeat.report().busy(), out);
    pairs(SHED, heartbeat.report().shed(), out);
    if (heartbeat.report().admits()) {
      out.varint(ADMITS, 1);
    }
    @Nullable ArchiveReport archiveReport = heartbeat.report().archiveReport();
    if (archiveReport != null) {
      out.bytes(ARCHIVE_REPORT, archiveReport.encode());
    }
    if (heartbeat.report().version() != 0) {
      out.varint(VERSION, heartbeat.report().version());
    }
    if (heartbeat.report().lossy()) {
      out.flag(LOSSY, true);
    }
    if (heartbeat.report().map() != NodeReport.Map.TOLD) {
      out.varint(ROLE, heartbeat.report().map().number());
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
      int start = out.begin(ROUTE);
      encode(route, out);
      out.end(start);
    }
  }

  private static void encode(RouteQuery query, MessageOutput out) {
    int start = out.begin(QUERY);
    out.fixed64(GROUP, query.group());
    out.bytes(FROM, query.key());
    out.fixed64(TARGET, query.stamp());
    out.end(start);
  }

  private static void encode(MerkleRange range, MessageOutput out) {
    int start = out.begin(RANGE);
    out.bytes(FROM, range.prefix());
    out.varint(REPLICAS, range.size());
    out.fixed64(TARGET, range.hash());
    out.end(start);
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
    if (open.leaderless()) {
      out.flag(LEADERLESS, true);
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

  private static void encode(NodeMessage.SnapshotChunk chunk, MessageOutput out) {
    out.varint(KIND, SNAPSHOT_CHUNK);
    out.bytes(BODY, chunk.pairs());
    out.varint(NUMBER, chunk.applied());
    out.text(TEXT, chunk.problem());
    out.bytes(NEXT, chunk.next());
    out.bytes(TOTALS, chunk.totals());
    out.fixed32(CHECKSUM, chunk.checksum());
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
    private boolean leaderless;
    private int replicas;
    private byte[] busy = NO_BYTES;
    private byte[] shed = NO_BYTES;
    private long bytes;
    private String zone = "";
    private boolean slow;
    private boolean lossy;
    private boolean admits;
    private @Nullable ArchiveReport archiveReport;
    private int version;
    private long target;
    private int role;
    private final List<Route> routes = new ArrayList<>(0);
    private final List<MerkleRange> ranges = new ArrayList<>(0);
    private final List<RouteQuery> queries = new ArrayList<>(0);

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
        case LEADERLESS -> leaderless = in.flag();
        case REPLICAS -> replicas = in.count();
        case BYTES -> bytes = in.varint();
        case ZONE -> zone = in.text();
        case SLOW -> slow = in.flag();
        case LOSSY -> lossy = in.flag();
        case TARGET -> target = in.fixed64();
        case ROLE -> role = in.count();
        case ADMITS -> admits = in.flag();
        case ARCHIVE_REPORT -> archiveReport = ArchiveReport.decode(in.bytes());
        case VERSION -> version = in.count();
        case BUSY -> busy = in.bytes();
        case SHED -> shed = in.bytes();
        case ROUTE -> routes.add(Fields.of(in.message()).route());
        case RANGE -> ranges.add(Fields.of(in.message()).range());
        case QUERY -> queries.add(Fields.of(in.message()).query());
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
        case HEARTBEAT ->
            new NodeMessage.Heartbeat(
                SupportFormat.decodeHeartbeat(ByteBuffer.wrap(body)),
                number,
                new PeerDisks.State(flag, stalled, slow),
                new NodeReport(
                    zone,
                    replicas,
                    bytes,
                    pairs(busy),
                    pairs(shed),
                    NodeReport.Map.of(role),
                    admits,
                    archiveReport,
                    version,
                    lossy));
        case SUPPORTS ->
            new NodeMessage.Supports(SupportFormat.decodeSupported(ByteBuffer.wrap(body)));
        case SHUTTING_DOWN -> new NodeMessage.ShuttingDown();
        case FLUSH -> new NodeMessage.Flush();
        case NODES -> new NodeMessage.Nodes(roster());
        case KEYS -> new NodeMessage.Keys(text);
        case MOVE -> new NodeMessage.Move(group, number, node, target);
        case PROTOCOL -> new NodeMessage.Protocol(group, MessageFormat.decode(body));
        case NO_SUCH_REPLICA -> new NodeMessage.NoSuchReplica(group);
        case NOT_MEMBER -> new NodeMessage.NotMember(group, configuration());
        case ROUTE_UPDATE -> new NodeMessage.RouteUpdate(route());
        case REPLICA_REQUEST -> new NodeMessage.ReplicaRequest(RequestCodec.decode(body));
        case REPLICA_RESPONSE -> new NodeMessage.ReplicaResponse(OutcomeCodec.decode(body));
        case OPEN ->
            new NodeMessage.Open(
                partition(), number, flag, configuration(), new Ballot(round, node), leaderless);
        case DROP -> new NodeMessage.Drop(group);
        case HAS_REPLICA -> new NodeMessage.HasReplica(group);
        case MAY_REMOVE_REPLICA -> new NodeMessage.MayRemoveReplica(group);
        case FETCHING -> new NodeMessage.Fetching(group);
        case FETCHED -> new NodeMessage.Fetched(number);
        case PRELOAD -> new NodeMessage.Preload(group);
        case PRELOADED -> new NodeMessage.Preloaded(number, flag, text);
        case GET_ROUTES -> new NodeMessage.GetRoutes(queries);
        case CONFIRM_LEADER -> new NodeMessage.ConfirmLeader(group);
        case ROUTES -> new NodeMessage.Routes(routes);
        case COMPARE -> new NodeMessage.Compare(from, target);
        case COMPARED -> new NodeMessage.Compared(ranges, routes);
        case CATALOGUE_AT -> new NodeMessage.CatalogueAt(target);
        case USAGE_REPORT -> new NodeMessage.UsageReport(CapacityCodec.usages(body));
        case GRANTS -> new NodeMessage.Grants(CapacityCodec.grants(body));
        case GET_HOT_KEYS -> new NodeMessage.GetHotKeys(group, flag);
        case HOT_KEYS -> new NodeMessage.HotKeys(CapacityCodec.keys(body));
        case GET_INVENTORY -> new NodeMessage.GetInventory();
        case INVENTORY_REPORT -> new NodeMessage.InventoryReport(HealthCodec.inventory(body));
        case GET_VERDICT -> new NodeMessage.GetVerdict(flag, (int) number);
        case VERDICT_REPORT -> new NodeMessage.VerdictReport(HealthCodec.verdict(body));
        case GET_DISTRIBUTION -> new NodeMessage.GetDistribution();
        case DISTRIBUTION -> new NodeMessage.Distribution(distribution());
        case DONE -> new NodeMessage.Done(text);
        case FETCH -> new NodeMessage.Fetch(group, next, bytesMax());
        case SNAPSHOT_CHUNK ->
            new NodeMessage.SnapshotChunk(text, number, totals, body, next, checksum);
        default -> throw new IOException("unknown node message kind " + kind);
      };
    }

    private Route route() throws IOException {
      return new Route(partition(), node, number, configuration());
    }

    private MerkleRange range() {
      return new MerkleRange(from, replicas, target);
    }

    private RouteQuery query() {
      return new RouteQuery(group, from, target);
    }

    private ReplicaDistribution distribution() throws IOException {
      try {
        return ReplicaDistribution.parse(text);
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
