package dev.evenkeel.cluster.message;

import static dev.evenkeel.cluster.message.MessageFields.FROM;
import static dev.evenkeel.cluster.message.MessageFields.GROUP;
import static dev.evenkeel.cluster.message.MessageFields.KIND;
import static dev.evenkeel.cluster.message.MessageFields.NODE;
import static dev.evenkeel.cluster.message.MessageFields.NUMBER;
import static dev.evenkeel.cluster.message.MessageFields.REPLICAS;
import static dev.evenkeel.cluster.message.MessageFields.TARGET;
import static dev.evenkeel.cluster.message.MessageFields.kind;
import static dev.evenkeel.cluster.message.MessageFields.writeConfiguration;
import static dev.evenkeel.cluster.message.MessageFields.writePartition;

import dev.evenkeel.cluster.message.RoutingMessage.CatalogueAt;
import dev.evenkeel.cluster.message.RoutingMessage.Compare;
import dev.evenkeel.cluster.message.RoutingMessage.Compared;
import dev.evenkeel.cluster.message.RoutingMessage.ConfirmLeader;
import dev.evenkeel.cluster.message.RoutingMessage.Distribution;
import dev.evenkeel.cluster.message.RoutingMessage.GetDistribution;
import dev.evenkeel.cluster.message.RoutingMessage.GetRoutes;
import dev.evenkeel.cluster.message.RoutingMessage.RouteUpdate;
import dev.evenkeel.cluster.message.RoutingMessage.Routes;
import dev.evenkeel.engine.rpc.MessageInput;
import dev.evenkeel.engine.rpc.MessageOutput;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;

/// Encodes the [RoutingMessage] family. The package documentation describes the format.
final class RoutingMessageCodec {
  static final int ROUTE_UPDATE = 7;
  static final int GET_ROUTES = 29;
  static final int CONFIRM_LEADER = 30;
  static final int ROUTES = 31;
  static final int COMPARE = 32;
  static final int COMPARED = 33;
  static final int GET_DISTRIBUTION = 34;
  static final int DISTRIBUTION = 35;
  static final int CATALOGUE_AT = 36;

  // Fields that only this family uses.
  private static final int ROUTE = 24;
  private static final int RANGE = 25;
  private static final int QUERY = 26;

  private RoutingMessageCodec() {}

  static void encode(RoutingMessage message, MessageOutput out) {
    switch (message) {
      case RouteUpdate(var route) -> {
        out.varint(KIND, ROUTE_UPDATE);
        encode(route, out);
      }
      case GetRoutes(var queries) -> {
        out.varint(KIND, GET_ROUTES);
        queries.forEach(query -> encode(query, out));
      }
      case ConfirmLeader(long group) -> kind(CONFIRM_LEADER, group, out);
      case Routes(var routes) -> {
        out.varint(KIND, ROUTES);
        nested(routes, out);
      }
      case Compare(var prefix, long hash) -> {
        out.varint(KIND, COMPARE);
        out.bytes(FROM, prefix);
        out.fixed64(TARGET, hash);
      }
      case Compared(var ranges, var routes) -> {
        out.varint(KIND, COMPARED);
        ranges.forEach(range -> encode(range, out));
        nested(routes, out);
      }
      case GetDistribution() -> out.varint(KIND, GET_DISTRIBUTION);
      case Distribution(var distribution) -> kind(DISTRIBUTION, distribution.toString(), out);
      case CatalogueAt(long position) -> {
        out.varint(KIND, CATALOGUE_AT);
        out.fixed64(TARGET, position);
      }
    }
  }

  private static void encode(Route route, MessageOutput out) {
    out.fixed64(GROUP, route.group());
    writeConfiguration(route.configuration(), out);
    out.fixed64(NODE, route.leader());
    out.varint(NUMBER, route.generation());
    writePartition(route.partition(), out);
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

  static RoutingMessage decode(int kind, MessageInput in) throws IOException {
    MessageFields fields = new MessageFields();
    List<Route> routes = new ArrayList<>(0);
    List<MerkleRange> ranges = new ArrayList<>(0);
    List<RouteQuery> queries = new ArrayList<>(0);
    while (in.next()) {
      switch (in.field()) {
        case ROUTE -> routes.add(route(MessageFields.of(in.message())));
        case RANGE -> ranges.add(range(MessageFields.of(in.message())));
        case QUERY -> queries.add(query(MessageFields.of(in.message())));
        default -> fields.read(in);
      }
    }
    return switch (kind) {
      case ROUTE_UPDATE -> new RouteUpdate(route(fields));
      case GET_ROUTES -> new GetRoutes(queries);
      case CONFIRM_LEADER -> new ConfirmLeader(fields.group);
      case ROUTES -> new Routes(routes);
      case COMPARE -> new Compare(fields.from, fields.target);
      case COMPARED -> new Compared(ranges, routes);
      case GET_DISTRIBUTION -> new GetDistribution();
      case DISTRIBUTION -> new Distribution(fields.parseText(ReplicaDistribution::parse));
      case CATALOGUE_AT -> new CatalogueAt(fields.target);
      default -> throw MessageFields.unknownKind(kind);
    };
  }

  private static Route route(MessageFields fields) throws IOException {
    return new Route(fields.partition(), fields.node, fields.number, fields.configuration());
  }

  private static MerkleRange range(MessageFields fields) {
    return new MerkleRange(fields.from, fields.replicas, fields.target);
  }

  private static RouteQuery query(MessageFields fields) {
    return new RouteQuery(fields.group, fields.from, fields.target);
  }
}
