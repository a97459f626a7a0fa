package dev.evenkeel.frontend.api.wire;

import static java.nio.charset.StandardCharsets.US_ASCII;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.evenkeel.data.model.ApiException;
import dev.evenkeel.simulation.TestSeed;
import java.io.ByteArrayOutputStream;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag("seeded")
class ResponseBufferTest {
  private static final long SEED = TestSeed.VALUE;
  private static final int ARRAY = ResponseBudget.FREE_BYTES;

  @Test
  void preservesBytesForAnyWritePattern() {
    Random random = new Random(SEED);
    for (int round = 0; round < 50; round++) {
      ResponseBuffer buffer =
          new ResponseBuffer(random.nextInt(2 * ARRAY), ResponseBudget.UNBOUNDED);
      ByteArrayOutputStream expected = new ByteArrayOutputStream();
      while (expected.size() < 3 * ARRAY) {
        write(random, buffer, expected);
      }
      assertThat(buffer.length()).isEqualTo(expected.size());
      assertThat(buffer.copy()).as("-Dseed=%d", SEED).isEqualTo(expected.toByteArray());
    }
  }

  private static void write(Random random, ResponseBuffer buffer, ByteArrayOutputStream expected) {
    byte[] text = new byte[random.nextInt(random.nextBoolean() ? 100 : 2 * ARRAY)];
    for (int i = 0; i < text.length; i++) {
      text[i] = (byte) ('a' + random.nextInt(26));
    }
    switch (random.nextInt(4)) {
      case 0 -> {
        buffer.write(text);
        expected.writeBytes(text);
      }
      case 1 -> {
        assertThat(buffer.writePlain(text, 0, text.length)).isTrue();
        expected.writeBytes(text);
      }
      case 2 -> {
        if (text.length > 0) {
          text[text.length - 1] = '"';
          assertThat(buffer.writePlain(text, 0, text.length)).isFalse();
        }
      }
      default -> {
        int at = buffer.length();
        buffer.write('x', 'y');
        buffer.set(at, 'z');
        expected.writeBytes("zy".getBytes(US_ASCII));
      }
    }
  }

  @Test
  void reservesBudgetForEachArrayAfterFirst() {
    List<Long> requested = new ArrayList<>();
    ResponseBuffer buffer =
        new ResponseBuffer(
            0,
            bytes -> {
              requested.add(bytes);
              return bytes <= 3 * ARRAY;
            });
    buffer.write(new byte[ARRAY]);
    assertThat(requested).isEmpty();
    buffer.write(new byte[2 * ARRAY]);
    assertThat(requested).containsExactly(2L * ARRAY, 3L * ARRAY);
    assertThatThrownBy(() -> buffer.write(1))
        .isInstanceOfSatisfying(
            ApiException.class,
            busy -> assertThat(busy.kind()).isEqualTo(ApiException.Kind.SERVICE_UNAVAILABLE));
  }

  @Test
  void shrinksPagesToBudgetButNeverToZero() {
    assertThat(ResponseBudget.UNBOUNDED.reservePage(1 << 20)).isEqualTo(1 << 20);
    ResponseBudget some = bytes -> bytes <= 1 << 20;
    assertThat(some.reservePage(1 << 20)).isEqualTo(1 << 18);
    ResponseBudget none = bytes -> bytes <= ResponseBudget.FREE_BYTES;
    long smallest = none.reservePage(1 << 20);
    assertThat(smallest).isPositive();
    assertThat(none.reserveItems(smallest)).isTrue();
  }

  @Test
  void doesNotPoolSharedArray() {
    byte[] shared = new byte[ARRAY];
    ResponseBuffer.of(shared, ARRAY).release(0);
    for (int i = 0; i < 40; i++) {
      assertThat(ResponseBufferPool.take(ARRAY)).isNotSameAs(shared);
    }
  }
}
