package dev.evenkeel.cluster.message;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;
import org.junit.jupiter.api.Test;

class MessageDispatcherTest {
  private final List<String> handled = new ArrayList<>();
  private final List<NodeMessage> responses = new ArrayList<>();
  private final MessageDispatcher dispatcher = new MessageDispatcher(handler("replica"));

  /// Returns a handler that records its calls and echoes requests.
  private <F extends NodeMessage> MessageHandler<F> handler(String name) {
    return new MessageHandler<>() {
      @Override
      public void onMessage(long from, F message) {
        handled.add(name + " message from " + from);
      }

      @Override
      public void onRequest(long from, F request, Consumer<NodeMessage> respond) {
        handled.add(name + " request from " + from);
        respond.accept(request);
      }
    };
  }

  @Test
  void passesEachMessageToTheHandlerOfItsFamily() {
    dispatcher.register(LivenessMessage.class, handler("liveness"));
    dispatcher.register(PlacementMessage.class, handler("placement"));
    dispatcher.message(1, new ReplicaMessage.Flush());
    dispatcher.request(2, new ReplicaMessage.Fetching(7), responses::add);
    dispatcher.message(3, new LivenessMessage.ShuttingDown());
    dispatcher.request(4, new PlacementMessage.Drop(7), responses::add);
    assertThat(handled)
        .containsExactly(
            "replica message from 1",
            "replica request from 2",
            "liveness message from 3",
            "placement request from 4");
    assertThat(responses)
        .containsExactly(new ReplicaMessage.Fetching(7), new PlacementMessage.Drop(7));
  }

  @Test
  void dropsMessagesAndDeclinesRequestsUntilTheirFamilyHasAHandler() {
    dispatcher.message(1, new LivenessMessage.ShuttingDown());
    dispatcher.request(1, new MonitoringMessage.GetInventory(), responses::add);
    assertThat(handled).isEmpty();
    assertThat(responses).singleElement().isInstanceOf(PlacementMessage.Declined.class);
  }

  @Test
  void rejectsASecondHandlerForAFamily() {
    dispatcher.register(LivenessMessage.class, handler("first"));
    assertThatThrownBy(() -> dispatcher.register(LivenessMessage.class, handler("second")))
        .isInstanceOf(IllegalStateException.class);
  }

  @Test
  void takesOverOnlyTheHandlersThatItDoesNotHave() {
    MessageDispatcher previous = new MessageDispatcher(handler("old replica"));
    previous.register(LivenessMessage.class, handler("old liveness"));
    previous.register(GossipMessage.class, handler("old gossip"));
    dispatcher.register(LivenessMessage.class, handler("liveness"));
    dispatcher.takeOverFrom(previous);
    dispatcher.message(1, new LivenessMessage.ShuttingDown());
    dispatcher.message(2, new GossipMessage.Keys(""));
    assertThat(handled).containsExactly("liveness message from 1", "old gossip message from 2");
  }
}
