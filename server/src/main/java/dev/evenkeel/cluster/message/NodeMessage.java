package dev.evenkeel.cluster.message;

/// A message between nodes. Each message belongs to one family, which has its own codec and its own
/// [MessageHandler].
///
/// To add a family, list it here, add its codec to [NodeMessageCodec] and register its handler with
/// the node's [MessageDispatcher].
public sealed interface NodeMessage
    permits ReplicaMessage,
        LivenessMessage,
        GossipMessage,
        PlacementMessage,
        RoutingMessage,
        AdmissionMessage,
        MonitoringMessage,
        UpgradeMessage,
        ArchiveMessage,
        ArchiveProgress,
        ScrubMessage,
        SlowRequestMessage,
        JobMessage,
        SettingsMessage,
        AvailabilityMessage {}
