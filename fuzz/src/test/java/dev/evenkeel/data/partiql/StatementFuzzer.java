package dev.evenkeel.data.partiql;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import com.code_intelligence.jazzer.junit.FuzzTest;
import dev.evenkeel.data.model.ApiException;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.provider.MethodSource;

@Tag("fuzz")
class StatementFuzzer {
  static Stream<byte[]> seeds() {
    return Stream.of(
            "SELECT a.b[0], \"c\" FROM \"t\".\"i\" WHERE p IN [1, ?] AND NOT s BETWEEN 'a' AND 'b' ORDER BY s DESC",
            "INSERT INTO t VALUE {'p': 1e3, 's': <<'a'>>, 'l': [true, NULL]}",
            "UPDATE t SET a = list_append(a, [1]) REMOVE b WHERE p = 1 RETURNING ALL NEW *",
            "DELETE FROM t WHERE p = -1 AND a IS NOT MISSING OR begins_with(s, 'it''s')",
            "EXISTS(SELECT * FROM t WHERE size(a) <> 0)")
        .map(text -> text.getBytes(UTF_8));
  }

  @MethodSource("seeds")
  @FuzzTest
  void onlyApiErrorsAreThrown(byte[] data) {
    try {
      var _ = StatementParser.parse(new String(data, UTF_8));
    } catch (ApiException e) {
      assertThat(e).message().isNotBlank();
    }
  }
}
