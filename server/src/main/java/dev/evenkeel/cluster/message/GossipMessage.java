package dev.evenkeel.cluster.message;

/// Region-wide state that nodes pass on to each other.
public sealed interface GossipMessage extends NodeMessage {
  /// The sender's view of the nodes in the region.
  record Nodes(Roster roster) implements GossipMessage {}

  /// The sender's access keys, in the `KeyRing` format. A receiver with newer keys sends its own
  /// back. It can also be a request, whose response holds the keys.
  record Keys(String ring) implements GossipMessage {
    /// Omits the secrets.
    @Override
    public String toString() {
      return "Keys[…]";
    }
  }
}
