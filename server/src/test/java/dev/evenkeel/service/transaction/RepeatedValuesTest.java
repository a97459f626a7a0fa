package dev.evenkeel.service.transaction;

import static org.assertj.core.api.Assertions.assertThat;

import dev.evenkeel.cluster.message.ItemWrite;
import dev.evenkeel.cluster.message.Request;
import dev.evenkeel.cluster.message.RequestCodec;
import dev.evenkeel.cluster.message.TransactionAction;
import dev.evenkeel.data.expression.Condition;
import dev.evenkeel.data.expression.Operand;
import dev.evenkeel.data.expression.Path;
import dev.evenkeel.data.model.AttributeValue;
import java.io.IOException;
import java.util.Arrays;
import java.util.List;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/// A value that a condition uses many times is sent once, and does not change the meaning of a
/// token.
class RepeatedValuesTest {
  private static final String TEXT = "x".repeat(400_000);
  private static final AttributeValue SHARED = new AttributeValue.S(TEXT);

  @RegisterExtension final TransactionFixture groups = new TransactionFixture();

  @Test
  void aRequestStaysSmall() throws IOException {
    Request request =
        new Request.Transact(TransactionFixture.A.id(), null, check(100, () -> SHARED));
    byte[] encoded = RequestCodec.encode(request);

    assertThat(encoded.length).isLessThan(2 * TEXT.length());
    assertThat(RequestCodec.decode(encoded).equals(request)).isTrue();
  }

  @Test
  void theEncodingIgnoresWhichNamesShareAnObject() {
    String name = "n".repeat(60_000);
    assertThat(Arrays.equals(encodeNames(() -> name), encodeNames(() -> "n".repeat(60_000))))
        .isTrue();
  }

  private static byte[] encodeNames(Supplier<String> name) {
    return RequestCodec.encode(
        new Request.Transact(
            TransactionFixture.A.id(),
            null,
            check(Stream.generate(name).limit(100).map(Path::of))));
  }

  private static List<TransactionAction> check(int uses, Supplier<AttributeValue> value) {
    return check(Stream.generate(value).limit(uses).map(Operand.Literal::new));
  }

  private static List<TransactionAction> check(Stream<Operand> operands) {
    Condition condition = new Condition.Not(new Condition.In(Path.of("a"), operands.toList()));
    return List.of(
        new TransactionAction(
            new ItemWrite(
                TransactionFixture.A,
                new AttributeValue.S("a"),
                null,
                condition,
                ItemWrite.Change.Check.INSTANCE),
            false));
  }
}
