package dev.evenkeel.simulation;

import dev.evenkeel.cluster.message.NodeMessage;
import dev.evenkeel.cluster.message.NodeMessageCodec;
import dev.evenkeel.engine.rpc.MessageCodec;
import dev.evenkeel.engine.rpc.MessageInput;
import dev.evenkeel.engine.rpc.MessageOutput;
import java.io.IOException;
import java.util.function.UnaryOperator;

/// A codec that lets a test alter node-to-node messages after they are decoded. See
/// [ZonedRegion#whenReceived].
final class ReceivedMessages implements MessageCodec<NodeMessage> {
  private final UnaryOperator<NodeMessage> change;
  private final NodeMessageCodec codec = new NodeMessageCodec();

  ReceivedMessages(UnaryOperator<NodeMessage> change) {
    this.change = change;
  }

  @Override
  public long laneKey(NodeMessage message) {
    return codec.laneKey(message);
  }

  @Override
  public void encode(NodeMessage message, MessageOutput out) {
    codec.encode(message, out);
  }

  @Override
  public NodeMessage decode(MessageInput in) throws IOException {
    return change.apply(codec.decode(in));
  }
}
