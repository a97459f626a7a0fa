package dev.evenkeel.api.wire;

import static java.nio.charset.StandardCharsets.US_ASCII;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.evenkeel.model.ApiException;
import dev.evenkeel.simulation.TestSeed;
import java.io.ByteArrayOutputStream;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag("seeded")
class AnswerBytesTest {
  private static final long SEED = TestSeed.VALUE;
  private static final int ARRAY = AnswerRoom.FREE_BYTES;

  @Test
  void whatIsWrittenIsThereInWhateverPiecesItCame() {
    Random random = new Random(SEED);
    for (int round = 0; round < 50; round++) {
      AnswerBytes answer = new AnswerBytes(random.nextInt(2 * ARRAY), AnswerRoom.UNBOUNDED);
      ByteArrayOutputStream expected = new ByteArrayOutputStream();
      while (expected.size() < 3 * ARRAY) {
        write(random, answer, expected);
      }
      assertThat(answer.length()).isEqualTo(expected.size());
      assertThat(answer.copy()).as("-Dseed=%d", SEED).isEqualTo(expected.toByteArray());
    }
  }

  private static void write(Random random, AnswerBytes answer, ByteArrayOutputStream expected) {
    byte[] text = new byte[random.nextInt(random.nextBoolean() ? 100 : 2 * ARRAY)];
    for (int i = 0; i < text.length; i++) {
      text[i] = (byte) ('a' + random.nextInt(26));
    }
    switch (random.nextInt(4)) {
      case 0 -> {
        answer.write(text);
        expected.writeBytes(text);
      }
      case 1 -> {
        assertThat(answer.writePlain(text, 0, text.length)).isTrue();
        expected.writeBytes(text);
      }
      case 2 -> {
        if (text.length > 0) {
          text[text.length - 1] = '"';
          assertThat(answer.writePlain(text, 0, text.length)).isFalse();
        }
      }
      default -> {
        int at = answer.length();
        answer.write('x', 'y');
        answer.set(at, 'z');
        expected.writeBytes("zy".getBytes(US_ASCII));
      }
    }
  }

  @Test
  void roomIsAskedForBeforeAnyArrayButTheFirst() {
    List<Long> asked = new ArrayList<>();
    AnswerBytes answer =
        new AnswerBytes(
            0,
            bytes -> {
              asked.add(bytes);
              return bytes <= 3 * ARRAY;
            });
    answer.write(new byte[ARRAY]);
    assertThat(asked).isEmpty();
    answer.write(new byte[2 * ARRAY]);
    assertThat(asked).containsExactly(2L * ARRAY, 3L * ARRAY);
    assertThatThrownBy(() -> answer.write(1))
        .isInstanceOfSatisfying(
            ApiException.class,
            busy -> assertThat(busy.kind()).isEqualTo(ApiException.Kind.SERVICE_UNAVAILABLE));
  }

  @Test
  void pagesAreShorterWhereThereIsLessRoomButNeverNothing() {
    assertThat(AnswerRoom.UNBOUNDED.holdPage(1 << 20)).isEqualTo(1 << 20);
    AnswerRoom some = bytes -> bytes <= 1 << 20;
    assertThat(some.holdPage(1 << 20)).isEqualTo(1 << 18);
    AnswerRoom none = bytes -> bytes <= AnswerRoom.FREE_BYTES;
    long least = none.holdPage(1 << 20);
    assertThat(least).isPositive();
    assertThat(none.holdItems(least)).isTrue();
  }

  @Test
  void anArrayThatOthersReadTooIsNotReused() {
    byte[] shared = new byte[ARRAY];
    AnswerBytes.of(shared, ARRAY).giveBack(0);
    for (int i = 0; i < 40; i++) {
      assertThat(AnswerMemory.take(ARRAY)).isNotSameAs(shared);
    }
  }
}
