package dev.evenkeel.service.scrub;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import dev.evenkeel.cluster.message.ScrubMessage.Digest;
import dev.evenkeel.data.model.AttributeValue.Bytes;
import dev.evenkeel.data.model.Partition;
import dev.evenkeel.engine.paxos.Configuration;
import dev.evenkeel.engine.paxos.Member;
import dev.evenkeel.engine.storage.KeyRange;
import dev.evenkeel.replication.replica.ReplicaState;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.function.IntFunction;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class DigestsTest {
  private static final int KEYS = 100_000;
  private static final ReplicaState STATE =
      ReplicaState.first(
          Partition.whole(7), new Configuration(0, List.of(new Member(1, Member.Kind.STORAGE))));

  private static byte[] key(int number) {
    return ByteBuffer.allocate(Long.BYTES + Integer.BYTES).putLong(7).putInt(number).array();
  }

  /// @param values returns the value of each key, or null to omit it
  private static Digest digest(KeyRange range, IntFunction<@Nullable String> values) {
    DigestBuilder builder = new DigestBuilder(STATE, range);
    for (int i = 0; i < KEYS; i++) {
      @Nullable String value = values.apply(i);
      if (value != null) {
        builder.add(key(i), value.getBytes(UTF_8));
      }
    }
    return builder.build();
  }

  @Test
  void sizeIsBoundedAndSwappedValuesDiffer() {
    Digest digest = digest(DigestBuilder.ALL, Integer::toString);

    assertThat(digest.leaves())
        .hasSizeBetween(DigestBuilder.LEAVES_MAX / 4, DigestBuilder.LEAVES_MAX + 1);
    assertThat(Digests.areEqual(digest, digest(DigestBuilder.ALL, Integer::toString))).isTrue();
    assertThat(Digests.areEqual(digest, digest(DigestBuilder.ALL, i -> Integer.toString(i ^ 1))))
        .isFalse();
  }

  @ParameterizedTest
  @CsvSource({"0, other", "0,", "54321, other", "54321,", "99999, other", "99999,"})
  void fewRoundsFindTheKey(int wrong, @Nullable String value) {
    KeyRange range = DigestBuilder.ALL;
    @Nullable List<Bytes> keys = null;
    for (int rounds = 0; rounds < 4 && keys == null; rounds++) {
      Digest one = digest(range, _ -> "right");
      Digest other = digest(range, i -> i == wrong ? value : "right");
      keys = Digests.differentKeys(one, other);
      range = Digests.firstDifference(one, other, range);
    }

    assertThat(keys).containsExactly(new Bytes(key(wrong)));
  }
}
