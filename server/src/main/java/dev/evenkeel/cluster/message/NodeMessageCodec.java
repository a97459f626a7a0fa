package dev.evenkeel.cluster.message;

import dev.evenkeel.engine.rpc.MessageCodec;
import dev.evenkeel.engine.rpc.MessageInput;
import dev.evenkeel.engine.rpc.MessageOutput;
import java.io.IOException;

/// Encodes messages between nodes by delegating to the codec of their family. The package
/// documentation describes the format.
public final class NodeMessageCodec implements MessageCodec<NodeMessage> {
  /// The messages about one group share a lane.
  @Override
  public long laneKey(NodeMessage message) {
    return switch (message) {
      case ReplicaMessage.Protocol protocol -> protocol.group();
      case ReplicaMessage.ReplicaRequest(var request) ->
          request instanceof Request.ReadVersions ? BULK : request.group();
      case PlacementMessage.OfGroup placement -> placement.group();
      case ReplicaMessage.Fetch _, RoutingMessage.Compare _, ScrubMessage _ -> BULK;
      default -> CONTROL;
    };
  }

  @Override
  public void encode(NodeMessage message, MessageOutput out) {
    switch (message) {
      case ReplicaMessage replica -> ReplicaMessageCodec.encode(replica, out);
      case LivenessMessage liveness -> LivenessMessageCodec.encode(liveness, out);
      case GossipMessage gossip -> GossipMessageCodec.encode(gossip, out);
      case PlacementMessage placement -> PlacementMessageCodec.encode(placement, out);
      case RoutingMessage routing -> RoutingMessageCodec.encode(routing, out);
      case AdmissionMessage admission -> AdmissionMessageCodec.encode(admission, out);
      case MonitoringMessage monitoring -> MonitoringMessageCodec.encode(monitoring, out);
      case UpgradeMessage upgrade -> UpgradeMessageCodec.encode(upgrade, out);
      case ArchiveMessage archive -> ArchiveMessageCodec.encode(archive, out);
      case ArchiveProgress progress -> progress.encode(out);
      case SlowRequestMessage slow -> SlowRequestMessageCodec.encode(slow, out);
      case JobMessage job -> JobMessageCodec.encode(job, out);
      case SettingsMessage settings -> SettingsMessageCodec.encode(settings, out);
      case ScrubMessage scrub -> ScrubMessageCodec.encode(scrub, out);
      case AvailabilityMessage availability -> AvailabilityMessageCodec.encode(availability, out);
    }
  }

  @Override
  public NodeMessage decode(MessageInput in) throws IOException {
    int kind = in.next() && in.field() == MessageFields.KIND ? in.count() : 0;
    // Listing every kind here lets the compiler reject a number that two families use. Kinds 10 to
    // 12, 19, 20 and 22 belonged to the first protocol version and must not be reused.
    return switch (kind) {
      case ReplicaMessageCodec.PROTOCOL,
          ReplicaMessageCodec.REPLICA_REQUEST,
          ReplicaMessageCodec.REPLICA_RESPONSE,
          ReplicaMessageCodec.FETCH,
          ReplicaMessageCodec.SNAPSHOT_CHUNK,
          ReplicaMessageCodec.FLUSH,
          ReplicaMessageCodec.FETCHING,
          ReplicaMessageCodec.FETCHED ->
          ReplicaMessageCodec.decode(kind, in);
      case LivenessMessageCodec.HEARTBEAT,
          LivenessMessageCodec.SUPPORTS,
          LivenessMessageCodec.SHUTTING_DOWN ->
          LivenessMessageCodec.decode(kind, in);
      case GossipMessageCodec.NODES, GossipMessageCodec.KEYS -> GossipMessageCodec.decode(kind, in);
      case PlacementMessageCodec.NO_SUCH_REPLICA,
          PlacementMessageCodec.NOT_MEMBER,
          PlacementMessageCodec.OPEN,
          PlacementMessageCodec.DROP,
          PlacementMessageCodec.HAS_REPLICA,
          PlacementMessageCodec.RESULT,
          PlacementMessageCodec.MAY_REMOVE_REPLICA,
          PlacementMessageCodec.MOVE,
          PlacementMessageCodec.PRELOAD,
          PlacementMessageCodec.PRELOADED ->
          PlacementMessageCodec.decode(kind, in);
      case RoutingMessageCodec.ROUTE_UPDATE,
          RoutingMessageCodec.GET_ROUTES,
          RoutingMessageCodec.CONFIRM_LEADER,
          RoutingMessageCodec.ROUTES,
          RoutingMessageCodec.COMPARE,
          RoutingMessageCodec.COMPARED,
          RoutingMessageCodec.GET_DISTRIBUTION,
          RoutingMessageCodec.DISTRIBUTION,
          RoutingMessageCodec.CATALOGUE_AT ->
          RoutingMessageCodec.decode(kind, in);
      case AdmissionMessageCodec.USAGE_REPORT, AdmissionMessageCodec.GRANTS ->
          AdmissionMessageCodec.decode(kind, in);
      case MonitoringMessageCodec.GET_HOT_KEYS,
          MonitoringMessageCodec.HOT_KEYS,
          MonitoringMessageCodec.GET_INVENTORY,
          MonitoringMessageCodec.INVENTORY_REPORT,
          MonitoringMessageCodec.GET_VERDICT,
          MonitoringMessageCodec.VERDICT_REPORT ->
          MonitoringMessageCodec.decode(kind, in);
      case SlowRequestMessageCodec.FIND, SlowRequestMessageCodec.FOUND ->
          SlowRequestMessageCodec.decode(kind, in);
      case JobMessageCodec.GET_READINGS, JobMessageCodec.READINGS ->
          JobMessageCodec.decode(kind, in);
      case SettingsMessageCodec.GET_VALUES, SettingsMessageCodec.VALUES ->
          SettingsMessageCodec.decode(kind, in);
      case UpgradeMessageCodec.GET_VERSIONS, UpgradeMessageCodec.VERSIONS ->
          UpgradeMessageCodec.decode(kind, in);
      case ArchiveMessageCodec.GET_POSITIONS,
          ArchiveMessageCodec.POSITIONS,
          ArchiveMessageCodec.REPAIR,
          ArchiveMessageCodec.HOLDS_ENTRY,
          ArchiveMessageCodec.FIND_PROBE,
          ArchiveMessageCodec.PROBE_RESULT ->
          ArchiveMessageCodec.decode(kind, in);
      case ArchiveProgress.KIND -> ArchiveProgress.decode(in);
      case ScrubMessageCodec.POLL,
          ScrubMessageCodec.PENDING,
          ScrubMessageCodec.WRONG_REPLICA,
          ScrubMessageCodec.FINGERPRINTS,
          ScrubMessageCodec.DIGEST,
          ScrubMessageCodec.REPORT ->
          ScrubMessageCodec.decode(kind, in);
      case AvailabilityMessageCodec.REPORT_COUNTS,
          AvailabilityMessageCodec.RECEIVED,
          AvailabilityMessageCodec.GET_VIEW,
          AvailabilityMessageCodec.CURRENT_VIEW,
          AvailabilityMessageCodec.SHARE_ALARMS,
          AvailabilityMessageCodec.AVOID_LEADERSHIP,
          AvailabilityMessageCodec.GET_ACTIVITY,
          AvailabilityMessageCodec.SET_LOG_LEVEL,
          AvailabilityMessageCodec.CURRENT_LOG_LEVEL,
          AvailabilityMessageCodec.SEND_TEST_ALARM,
          AvailabilityMessageCodec.TEST_ALARM_SENT,
          AvailabilityMessageCodec.RECENT_ACTIVITY ->
          AvailabilityMessageCodec.decode(kind, in);
      default -> throw MessageFields.unknownKind(kind);
    };
  }
}
