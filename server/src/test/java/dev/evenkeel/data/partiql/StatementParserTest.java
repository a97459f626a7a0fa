package dev.evenkeel.data.partiql;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.evenkeel.data.model.ApiException;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class StatementParserTest {
  private static final String NOT_WELL_FORMED =
      "Statement wasn't well formed, can't be processed: ";

  @ParameterizedTest
  @CsvSource(
      delimiter = '│',
      quoteCharacter = '`',
      textBlock =
          """
          SELECT * FROM "Tab"                                  │ select * from Tab
          select * from Tab;                                   │ select * from Tab
          SELECT * FROM "T.a-b"."i x" WHERE a = 1              │ select * from T.a-b/i x where (= a 1)
          SELECT a, b.c[0]."d e" FROM T                        │ select a b.c[0].d e from T
          SELECT "select" FROM "from" WHERE "where" = 'x'      │ select select from from where (= where 'x')
          SELECT * FROM T WHERE a = 'it''s'                    │ select * from T where (= a 'it's')
          SELECT * FROM T WHERE "a""b" = ''                    │ select * from T where (= a"b '')
          SELECT * FROM T WHERE a=1 ORDER BY a                 │ select * from T where (= a 1) by a up
          SELECT * FROM T WHERE a=1 ORDER BY b DESC, a ASC     │ select * from T where (= a 1) by b down by a up
          SELECT * FROM T -- a note                            │ select * from T
          SELECT /* a ' note */ * FROM T                       │ select * from T
          EXISTS(SELECT * FROM T WHERE a = 1)                  │ exists [select * from T where (= a 1)]
          INSERT INTO T VALUE {'a': 1, 'b': ?}                 │ insert T (map a:1 b:?0)
          INSERT INTO "T" value {'a': [1, 'x', <<2>>], 'm': {}}│ insert T (map a:(list 1 'x' (set 2)) m:(map))
          INSERT INTO T VALUE ?                                │ insert T ?0
          UPDATE T SET a = 1 WHERE k = 'x'                     │ update T set a 1 where (= k 'x')
          UPDATE T SET a = a + 1, b[0] = ? REMOVE c.d SET e=2  │ update T set a (+ a 1) set b[0] ?0 remove c.d set e 2
          UPDATE T REMOVE a WHERE k=1 RETURNING ALL OLD *      │ update T remove a where (= k 1) returning ALL OLD *
          update T set a=1 where k=1 returning modified new *  │ update T set a 1 where (= k 1) returning MODIFIED NEW *
          FROM T WHERE k = 1 SET a = 2 REMOVE b                │ update T set a 2 remove b where (= k 1)
          from T set a = 2 returning all new *                 │ update T set a 2 returning ALL NEW *
          DELETE FROM T WHERE k = 1                            │ delete T where (= k 1)
          DELETE FROM T WHERE k = 1 RETURNING ALL OLD *        │ delete T where (= k 1) returning ALL OLD *
          DELETE FROM T RETURNING MODIFIED NEW *               │ delete T returning MODIFIED NEW *
          """)
  void parsesStatement(String text, String tree) {
    assertThat(StatementText.of(StatementParser.parse(text).statement())).isEqualTo(tree);
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '│',
      quoteCharacter = '`',
      textBlock =
          """
          a = 1 OR b = 2 AND c = 3        │ (or (= a 1) (and (= b 2) (= c 3)))
          (a = 1 OR b = 2) AND c = 3      │ (and (or (= a 1) (= b 2)) (= c 3))
          NOT a = 1 AND NOT NOT b = 2     │ (and (not (= a 1)) (not (not (= b 2))))
          a <> 1 AND b != 2 AND c < 3     │ (and (<> a 1) (<> b 2) (< c 3))
          a <= 1 OR b >= 2 OR c > 3       │ (or (<= a 1) (>= b 2) (> c 3))
          'x' = a                         │ (= 'x' a)
          a BETWEEN 1 AND 2 AND b = 3     │ (and (between a 1 2) (= b 3))
          a NOT BETWEEN 1 AND 2           │ (not (between a 1 2))
          a IN [1, 'x', ?]                │ (in a[ 1,  'x',  ?0])
          a IN (1)                        │ (in a[ 1])
          a not in [1]                    │ (not (in a[ 1]))
          NOT a IN [1]                    │ (not (in a[ 1]))
          a LIKE 'x%'                     │ (like a 'x%')
          a IS MISSING                    │ (is a MISSING)
          a IS NOT MISSING OR a is null   │ (or (not (is a MISSING)) (is a NULL))
          a IS DOUBLE PRECISION           │ (is a DOUBLE)
          a IS CHARACTER VARYING          │ (is a CHARACTER)
          a IS INT4                       │ (is a INT4)
          begins_with(a.b[2], 'x')        │ (begins_with() a.b[2] 'x')
          SIZE("a") > 3                   │ (> (size() a) 3)
          f()                             │ (f() )
          attribute_exists(a) = TRUE      │ (= (attribute_exists() a) true)
          a = true OR a = FALSE OR a=null │ (or (= a true) (= a false) (= a null))
          a = MISSING                     │ (= a missing)
          a = 1e2 OR a = 1.50 OR a = .5   │ (or (= a 1E+2) (= a 1.50) (= a 0.5))
          a = -1 OR a = +2 OR a = - - 3   │ (or (= a -1) (= a 2) (= a 3))
          a = -b                          │ (= a (- b))
          a - 1 > b + 2 - c               │ (> (- a 1) (- (+ b 2) c))
          a-1=0                           │ (= (- a 1) 0)
          a = <<'x', 'y'>>                │ (= a (set 'x' 'y'))
          a = [[], {'k': {}}]             │ (= a (list (list ) (map k:(map))))
          status = 1 AND year = 2 AND _a$1 = 3 │ (and (= status 1) (= year 2) (= _a$1 3))
          """)
  void parsesCondition(String text, String tree) {
    assertThat(StatementText.of(StatementParser.parse("SELECT * FROM T WHERE " + text).statement()))
        .isEqualTo("select * from T where " + tree);
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '│',
      quoteCharacter = '`',
      textBlock =
          """
          SLECT * FROM T                          │ Expected data manipulation
          SLECT * FROM                            │ Unexpected term
          SLECT *                                 │ Missing right-hand side expression of infix operator
          INSRT INTO T VALUE {'a': 1}             │ Unexpected token after expression
          SELEC a FROM T                          │ Unexpected token after expression
          FOO, BAR                                │ Unexpected token after expression
          FOO..BAR                                │ Invalid path dot component
          ``                                      │ Unexpected term
          ;                                       │ Unexpected term
          SELECT a                                │ Expected FROM after SELECT list
          SELECT * FROM T; SELECT * FROM T        │ Unexpected token after semicolon. (Only one query is allowed.)
          UPDATE Payment-T SET a = 1              │ Expected data manipulation
          UPDATE T WHERE a = 1                    │ Expected data manipulation
          FROM T WHERE a = 1                      │ Expected data manipulation
          SELECT * FROM T WHERE a = 1 foo         │ Unexpected token after expression
          SELECT * FROM T WHERE a = 1 e5          │ Unexpected token after expression
          SELECT * FROM T WHERE a = 1)            │ Unexpected token after expression
          SELECT * FROM T WHERE a = 1;;           │ Unexpected token after semicolon. (Only one query is allowed.)
          SELECT * FROM T WHERE a = b = c         │ Unexpected token after expression
          SELECT * FROM T ORDER BY a WHERE a = 1  │ Unexpected token after expression
          INSERT INTO T VALUE {'a': 1} foo        │ Unexpected token after expression
          INSERT INTO T t VALUE {'a': 1}          │ Unexpected token after expression
          UPDATE T SET a = 9 WHERE k = 1 foo      │ Unexpected token after expression
          UPDATE T REMOVE a, b WHERE k = 1        │ Unexpected token after expression
          FROM T SET c = 1 WHERE k = 'a'          │ Unexpected token after expression
          DELETE FROM T WHERE k = 1 foo           │ Unexpected token after expression
          DELETE FROM T WHERE k = 1 ORDER BY k    │ Unexpected token after expression
          SELECT * FROM T WHERE                   │ Unexpected term
          SELECT * FROM T WHERE;                  │ Unexpected term
          SELECT * FROM T WHERE NOT               │ Unexpected term
          SELECT * FROM T WHERE (                 │ Unexpected term
          SELECT * FROM                           │ Unexpected term
          UPDATE T SET a = 1 WHERE                │ Unexpected term
          SELECT * FROM T WHERE a = 'p' AND       │ Missing right-hand side expression of infix operator
          SELECT * FROM T WHERE a = 'p' OR        │ Missing right-hand side expression of infix operator
          SELECT * FROM T WHERE ORDER BY k        │ Unexpected keyword
          SELECT * FROM T WHERE date = 1          │ Expected date string followed by the keyword DATE, found SYMBOL
          SELECT * FROM T WHERE key = 1           │ Unexpected keyword
          INSERT INTO urls (key, b) VALUES (?, ?) │ Unexpected keyword
          SELECT * FROM T WHERE IS NULL           │ Unexpected operator
          SELECT * FROM T WHERE a = LIKE          │ Unexpected operator
          SELECT * FROM T WHERE = 1               │ Unexpected operator
          SELECT * FROM T WHERE a IS FOO          │ Expected type name
          SELECT * FROM T WHERE a IS              │ Expected type name
          SELECT * FROM T WHERE a.inner = 1       │ Invalid path dot component
          SELECT * FROM T WHERE a. = 1            │ Invalid path dot component
          DELETE FROM                             │ Expected identifier for simple path
          DELETE FROM;                            │ Expected identifier for simple path
          DELETE FROM WHERE k = 'a'               │ Expected identifier for simple path
          UPDATE                                  │ Expected identifier for simple path
          SELECT * FROM T WHERE a BETWEEN 1       │ Expected AND keyword
          SELECT * FROM T WHERE a BETWEEN 1 AND   │ Expected expression after AND
          SELECT *, a FROM T                      │ Other expressions may not be present in the select list when '*' is used without dot notation.
          SELECT a, * FROM T                      │ Other expressions may not be present in the select list when '*' is used without dot notation.
          SELECT * FROM T WHERE (a = 1            │ Expected RIGHT_PAREN
          SELECT * FROM T WHERE a IN [1           │ Expected RIGHT_BRACKET
          INSERT INTO T VALUE {'a': 1             │ Expected RIGHT_CURLY
          INSERT INTO T VALUE {'a' 1}             │ Expected COLON
          INSERT INTO T VALUE {'a': <<1}          │ Expected RIGHT_DOUBLE_ANGLE_BRACKET
          """)
  void rejectsMalformedStatement(String text, String detail) {
    assertRejected(text, NOT_WELL_FORMED + detail);
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "SELECT * FROM T WHERE a = 1 # note",
        "SELECT * FROM T WHERE a = 1 /* note",
        "SELECT * FROM T WHERE a = 'open",
        "SELECT * FROM \"open",
        "SELECT * FROM T WHERE a = `1",
        "SELECT * FROM T WHERE a = 1e",
        "SELECT * FROM T WHERE a = 1x",
        "SELECT * FROM T WHERE a = 1e2147483648",
        "SELECT * FROM T WHERE a = 1e99999999999",
        "SELECT * FROM T WHERE a = 1.5e-2147483647",
        "SELECT * FROM T WHERE ä = 1"
      })
  void rejectsInvalidTokenWithoutDetail(String text) {
    assertRejected(text, NOT_WELL_FORMED);
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '│',
      quoteCharacter = '`',
      textBlock =
          """
          SELECT * FROM T t WHERE a = 1          │ Aliasing is not supported
          SELECT * FROM "T" AS t WHERE a = 1     │ Aliasing is not supported
          SELECT a AS b FROM T                   │ Aliasing is not supported
          UPDATE T t SET a = 3 WHERE a = 1       │ Aliasing is not supported
          DELETE FROM T t WHERE a = 1            │ Aliasing is not supported
          FOO                                    │ Unsupported operation: Id
          FOO.BAR                                │ Unsupported operation: Path
          (FOO);                                 │ Unsupported operation: Id
          FOO IS MISSING                         │ Unsupported operation: IsType
          -1                                     │ Unsupported operation: Lit
          MISSING                                │ Unsupported operation: Missing
          ?                                      │ Unsupported operation: Parameter
          [1]                                    │ Unsupported operation: List
          {'a': 1}                               │ Unsupported operation: Struct
          <<1>>                                  │ Unsupported operation: Bag
          FOO = 1                                │ EXISTS can only be used in ExecuteTransaction write requests.
          FOO IS NOT MISSING                     │ EXISTS can only be used in ExecuteTransaction write requests.
          SELECT * FROM T."" WHERE a = 1         │ Path component cannot be an empty string
          SELECT a['b'] FROM T                   │ Unexpected path component at 1:10:3
          SELECT l[-1] FROM T                    │ List index is not within the allowable range; index: [-1] at 1:11:1
          SELECT l[9999999999] FROM T            │ List index is not within the allowable range; index: [9999999999] at 1:10:10
          SELECT * FROM T, U                     │ Only select from a single table or index is supported.
          SELECT * FROM T JOIN U                 │ Only select from a single table or index is supported.
          SELECT * FROM a.b.c                    │ A path may contain at most 2 components in the FROM clause
          SELECT * FROM T LIMIT 3                │ Unsupported clause: LIMIT at 1:23:1
          SELECT * FROM T WHERE a=1 GROUP BY a   │ Unsupported clause: GROUP BY
          SELECT DISTINCT a FROM T               │ Unsupported token in expression: DISTINCT
          UPDATE T.i SET a = 1                   │ This operation is not supported on an index
          INSERT INTO T VALUE {} RETURNING ALL OLD * │ RETURNING is not supported in INSERT
          DELETE FROM T RETURNING ALL OLD a      │ RETURNING supports only *
          """)
  void rejectsUnsupportedSyntax(String text, String message) {
    assertRejected(text, message);
  }

  @Test
  void positionsCountLinesAndColumns() {
    assertRejected(
        "SELECT a,\n -- note\n /* two\n lines */ b FROM T LIMIT 'b\n c'",
        "Unsupported clause: LIMIT at 4:26:6");
  }

  @Test
  void parametersAreNumberedFromLeftToRight() {
    StatementParser.Parsed parsed =
        StatementParser.parse("UPDATE T SET a = ?, b = [?, 1] WHERE k = ? AND c IN [?, '?']");
    assertThat(parsed.parameters()).isEqualTo(4);
    assertThat(StatementText.of(parsed.statement()))
        .isEqualTo("update T set a ?0 set b (list ?1 1) where (and (= k ?2) (in c[ ?3,  '?']))");
  }

  @Test
  void operatorsAreBounded() {
    String max = "a = 1" + " OR a = 1".repeat(149) + " OR NOT b";
    assertRejected(
        "SELECT * FROM T WHERE " + max,
        "The expression contains too many operators; operator count: 301");
    assertThat(StatementParser.parse("SELECT * FROM T WHERE " + max.replace("NOT ", "")))
        .isNotNull();
  }

  @Test
  void bracketsAreBounded() {
    int max = TermParser.NESTING_MAX - 1;
    String from = "SELECT * FROM T WHERE a = ";
    assertThat(StatementParser.parse(from + "(".repeat(max) + "1" + ")".repeat(max))).isNotNull();
    for (String bracket : new String[] {"(", "[", "<<", "{'a':", "size("}) {
      assertThatThrownBy(() -> StatementParser.parse(from + bracket.repeat(1000)))
          .isInstanceOf(ApiException.class);
    }
    assertRejected(
        from + "(".repeat(max + 1),
        NOT_WELL_FORMED + "The statement is nested more than 100 levels deep");
  }

  @Test
  void pathsAreBounded() {
    assertThat(StatementParser.parse("SELECT a" + ".b".repeat(31) + " FROM T")).isNotNull();
    assertRejected(
        "SELECT a" + ".b".repeat(32) + " FROM T",
        "The document path has too many nesting elements; nesting levels: 33");
  }

  private static void assertRejected(String text, String message) {
    assertThatThrownBy(() -> StatementParser.parse(text))
        .isInstanceOfSatisfying(
            ApiException.class,
            error -> {
              assertThat(error.kind()).isEqualTo(ApiException.Kind.VALIDATION);
              assertThat(error).hasMessage(message);
            });
  }
}
