package dev.evenkeel.control.trigger;

import static org.assertj.core.api.Assertions.assertThat;

import dev.evenkeel.cluster.catalogue.ItemFields;
import dev.evenkeel.data.model.AttributeValue;
import dev.evenkeel.data.stream.Position;
import dev.evenkeel.tools.client.JsonText;
import org.junit.jupiter.api.Test;

class ShardStateTest {
  /// The golden files treat a checkpoint as an ordinary item, so this pins its attributes.
  @Test
  void decodesACheckpointOfClusterVersion4() throws Exception {
    AttributeValue stored =
        JsonText.parse(
            """
            {"position":"after:17","node":1,"run":2,"pending":3,"succeeded":4,"error":"reason",
             "errorAt":5,"failing":true,"discarded":6,"lost":7}
            """);
    ShardState state =
        new ShardState(
            new Position.After("17"),
            new ShardState.Claim(1, 2),
            3,
            new ShardState.Outcomes(4, "reason", 5, true, 6, 7));

    assertThat(ShardState.decode(ItemFields.of(stored))).isEqualTo(state);
    assertThat(state.encode().toValue()).isEqualTo(stored);
  }
}
