package dev.evenkeel.node;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import java.util.zip.GZIPInputStream;
import java.util.zip.GZIPOutputStream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// Verifies that `import` never silently skips or changes input. In the inputs, `'` stands for `"`
/// and each character is one byte.
class ImportInputsTest extends NodeCommands {
  @TempDir private Path directory;
  private String messages = "";

  @BeforeEach
  void createTable() {
    run("drop", "things", "--yes");
    assertThat(run("create", "things", "id")).isZero();
  }

  private int importText(String text, String... options) throws IOException {
    Path file = directory.resolve("input.txt");
    Files.write(file, text.replace('\'', '"').getBytes(ISO_8859_1));
    return importFile(file, options);
  }

  private int importFile(Path file, String... options) {
    int status =
        run(
            Stream.concat(Stream.of("import", "things", file.toString()), Stream.of(options))
                .toArray(String[]::new));
    messages = errors();
    return status;
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "{'id':'a','v':1}\n{\n'id':'b',\n'name':'Bob,\n'friends':[\n{'id':'x'},\n{'id':'a'}\n]\n}\n",
        "{'id':'a','v':1}\n{'id':'b','name':'Bob,'friend':\n{'id':'a'}\n}\n",
        "{'id':'a','v':1}\n{'id':'b','m':{'x':1}}\n,'v':2}\n"
      })
  void noPartOfAMalformedRecordIsWritten(String text) throws IOException {
    assertThat(importText(text)).isNotZero();
    assertThat(messages).containsPattern("lines? 2");
    assertThat(items()).containsExactly("{'id':'a','v':1}");
  }

  private List<String> items() {
    return succeed("scan", "things").lines().sorted().toList();
  }

  @ParameterizedTest
  @ValueSource(strings = {"%s\n%s\n", "[%s,%s]", "%s%s"})
  void itemWithAListNamedItemsIsNotAScanResponse(String layout) throws IOException {
    String order = "{'Items':[{'id':'sku'}],'id':'%d'}";
    assertThat(importText(layout.formatted(order.formatted(1), order.formatted(2)))).isZero();
    assertThat(items())
        .containsExactly("{'id':'1','Items':[{'id':'sku'}]}", "{'id':'2','Items':[{'id':'sku'}]}");
  }

  @Test
  void itemWithoutItsKeyDoesNotImportItsItemsList() throws IOException {
    assertThat(importText("{'Items':[{'id':'sku'}],'total':5}")).isEqualTo(6);
    assertThat(items()).isEmpty();
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "{'Items':[%s],'LastEvaluatedKey':{'id':{'S':'1'}}}\n{'Items':[%s],'Count':1}\n",
        "{'Count':2,'Items':[%s,%s],'ScannedCount':2}",
        "{\n 'Count': 1,\n 'Items': [\n%s\n ]\n}\n{'Items':[]}\n{\n 'Items': [%s]\n}",
        "{'Items':[\n%s,\n%s]}",
        "[{'Items':[%s]},{'Items':[%s]}]",
        "{'Items':[%s]}\r{'Item':%s}"
      })
  void everyPageOfAScanIsImported(String layout) throws IOException {
    assertThat(importText(layout.formatted("{'id':{'S':'1'}}", "{'id':{'S':'2'}}"))).isZero();
    assertThat(messages).doesNotContain("warning");
    assertThat(items()).containsExactly("{'id':'1'}", "{'id':'2'}");
  }

  @Test
  void scanResponseMayBeLargerThanAnyItem() throws IOException {
    String padding = " ".repeat(9 << 20);
    assertThat(importText("{'Items':[{'id':'1'}," + padding + "{'id':'2'}]}")).isZero();
    assertThat(items()).hasSize(2);
  }

  @Test
  void objectThatIsBothAnItemAndAResponseNeedsAFormat() throws IOException {
    run("drop", "things", "--yes");
    run("create", "things", "Count:N");
    String both = "{'Count':1,'Items':[{'Count':{'N':'7'}}]}";
    assertFails(both, "line 1: this object could be an item or a Scan response; pass --format");
    assertThat(importText(both, "--format", "dynamodb")).isZero();
    assertThat(items()).containsExactly("{'Count':7}");
    assertThat(importText(both, "--format", "plain")).isZero();
    assertThat(items()).hasSize(2);
  }

  @Test
  void aCsvCellInDynamoDbJsonIsReportedOrKept() throws IOException {
    String text = "id,stock,wind\n1,'{''S'':''3''}','[{''N'':''12''}]'";
    String wind = "'wind':[{'M':{'N':{'S':'12'}}}]}";
    assertThat(importText(text)).isZero();
    assertThat(messages).contains("column 'stock'", "--format plain");
    assertThat(items()).containsExactly("{'id':'1','stock':'3'," + wind);
    assertThat(importText(text, "--format", "plain")).isZero();
    assertThat(messages).doesNotContain("warning");
    assertThat(items()).containsExactly("{'id':'1','stock':{'M':{'S':{'S':'3'}}}," + wind);
  }

  @Test
  void invalidTypedValueDoesNotBecomeAMap() throws IOException {
    assertThat(importText("{'id':{'S':'1'},'n':{'N':'1,5'}}")).isEqualTo(6);
    assertThat(messages).contains("line 1: invalid DynamoDB JSON in attribute 'n'");
  }

  @Test
  void unreadableFileFailsWithTheCause() throws IOException {
    assertFails("id,a,a\n1,x,y\n", "line 1: duplicate column 'a'");
    assertFails("id,n\n1,K\u00C3\u00B6ln\n2,Z\u00FCrich\n", "line 3: invalid UTF-8");
    assertFails("\u00EF\u00BB\u00BFid\r\n1\r\n\u00FC\r\n", "line 3: invalid UTF-8");
    assertFails("id\n\u0081\n", "line 2: invalid UTF-8");
    assertFails("PK\3\4....xl/workbook.xml", "this is an Excel workbook; save it as CSV");
    assertFails("{\0'\0i\0d\0'\0:\0001\0}\0", "line 1: invalid UTF-8");
    assertFails("[\n{'id':'1'},\n{'id':'2'},\n]", "line 3: trailing comma before ]");
    assertFails(
        "[{'id':'a'},\n{'id':'b','m':{'x':1}},'v':2},\n{'id':'c'}]",
        "line 2: missing comma between array elements, or a stray bracket");
    assertFails("[\n{'id':'1'}\n{'id':'2'}]", "line 3: missing comma");
    assertFails("[\n{'id':'1'}", "line 2: the file ends before the closing ]");
    assertThat(items()).isEmpty();
  }

  @Test
  void damagedHeaderOfALaterGzipMemberFailsTheImport() throws IOException {
    ByteArrayOutputStream member = new ByteArrayOutputStream();
    try (GZIPOutputStream gzip = new GZIPOutputStream(member)) {
      gzip.write("{\"id\":\"1\"}\n".getBytes(ISO_8859_1));
    }
    byte[] file = member.toString(ISO_8859_1).repeat(3).getBytes(ISO_8859_1);
    file[member.size()] ^= 1;
    assertThat(importFile(Files.write(directory.resolve("items.gz"), file))).isOne();
    assertThat(messages).contains("truncated or corrupt gzip file");
  }

  private void assertFails(String text, String message) throws IOException {
    assertThat(importText(text)).isEqualTo(2);
    assertThat(messages).contains("evenkeel: " + message);
  }

  @Test
  void aKeyColumnMatchesInAnyCase() throws IOException {
    assertThat(importText("ID,n\na,1\n")).isZero();
    assertThat(messages).contains("column 'ID' was imported as 'id'");
  }

  @Test
  void scientificNotationIsANumber() throws IOException {
    assertThat(importText("id,price\n1,1.0005E+02\n2,41.42\n")).isZero();
    assertThat(items()).containsExactly("{'id':'1','price':100.05}", "{'id':'2','price':41.42}");
  }

  @Test
  void headerDeterminesTheDelimiter() throws IOException {
    assertThat(importText("id\nc|d\ne;f\n")).isZero();
    assertThat(importText("id;a,b,c\ng;1,2,3\n")).isZero();
    assertThat(items())
        .containsExactly("{'id':'c|d'}", "{'id':'e;f'}", "{'id':'g','a,b,c':'1,2,3'}");
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "{'id':'1'}\n{'id':'2','v':'%s'}\n{'id':'3'}\n",
        "[{'id':'1'},\n{'id':'2','v':'%s'},\n{'id':'3'}]",
        "id,v\n2,%s\n1,\n3,\n",
        "id,v\n2,'%s'\n1,\n3,\n"
      })
  @Tag("extended")
  void oversizedRecordIsRejectedAlone(String layout) throws IOException {
    for (int length : new int[] {500_000, 9 << 20}) {
      assertThat(importText(layout.formatted("x".repeat(length)))).isEqualTo(6);
      assertThat(messages).contains("line 2: the item is too large");
      assertThat(items()).containsExactly("{'id':'1'}", "{'id':'3'}");
    }
  }

  @Test
  void importingRejectedRowsDoesNotOverwriteThem() throws IOException {
    assertThat(importText("id,name\n1,'Big' Apple\n,x\n")).isEqualTo(6);
    assertThat(messages).contains("line 2: text follows a closing quote");
    Path rejected = directory.resolve("input.refused.csv");
    String before = Files.readString(rejected);
    assertThat(importFile(rejected)).isEqualTo(6);
    assertThat(rejected).content(UTF_8).isEqualTo(before);
    assertThat(items()).containsExactly("{'id':'1','name':'\\'Big\\' Apple'}");
  }

  @Test
  void exportHonoursOrRejectsTheExtension() throws IOException {
    importText("{'id':'1'}");
    Path compressed = directory.resolve("out.JSON.gz");
    assertThat(run("export", "things", compressed.toString())).isZero();
    try (InputStream file = new GZIPInputStream(Files.newInputStream(compressed))) {
      assertThat(file).hasContent("[\n{\"id\":\"1\"}\n]\n");
    }
    for (String name : List.of("out.xlsx", "out.tsv.gz", "out.csv.zip")) {
      assertThat(run("export", "things", directory.resolve(name).toString())).isEqualTo(2);
      assertThat(directory.resolve(name)).doesNotExist();
    }
  }

  @Test
  void itemThatCannotBeSentIsRejectedAlone() throws IOException {
    String deep = "{'id':'3','v':" + "[".repeat(300) + "]".repeat(300) + "}";
    assertThat(importText("{'id':'1'}\n{'id':'2','v':'\\ud800'}\n" + deep)).isEqualTo(6);
    assertThat(messages)
        .contains("line 2: invalid Unicode", "line 3: the item is nested too deeply");
    assertThat(items()).containsExactly("{'id':'1'}");
  }

  private int importSample(String name) throws IOException {
    return importFile(
        Files.copy(Path.of("src/test/resources/inputs", name), directory.resolve(name)));
  }

  @Test
  void scanWithoutItsLastPageStops() throws IOException {
    assertThat(importSample("scan-truncated.json")).isEqualTo(2);
    assertThat(messages).contains("the scan is incomplete");
    assertThat(items()).isEmpty();
    assertFails("{'NextToken':'a','Items':[]}", "line 1: the last page has");
    assertThat(importText("{'Items':[],'LastEvaluatedKey': null}")).isZero();
  }

  @Test
  void batchWriteFileGivesThePutsForTheTable() throws IOException {
    assertThat(importSample("batch-write.json")).isZero();
    assertThat(
            importText(
                "{'RequestItems':{'other':[{'PutRequest':{'Item':{'id':'4'}}}],'things':["
                    + "{'DeleteRequest':{'Key':{'id':'1'}}},{'PutRequest':{'Item':{'id':'3'}}}]}}"))
        .isEqualTo(6);
    assertThat(messages).contains("is for table 'other'", "cannot apply a DeleteRequest", "2 of 3");
    assertThat(items()).containsExactly("{'id':'1'}", "{'id':'2'}", "{'id':'3'}");
  }

  @Test
  void incrementalExportIsNamed() throws IOException {
    assertThat(importSample("incremental.jsonl")).isEqualTo(6);
    assertThat(messages)
        .contains("line 1: this is a record of an incremental export")
        .doesNotContain("--format");
  }

  @Test
  void rejectionNamesAllLinesOfARecord() throws IOException {
    assertThat(importSample("unclosed-quote.csv")).isEqualTo(6);
    assertThat(messages).contains("line 2: the row continues to line 4: ");
    assertThat(importText("{\n 'id':'1',\n 'a':[\n  {'id':'2'}\n{'id':'3'}")).isEqualTo(6);
    assertThat(messages).contains("line 1: the record continues to line 4: invalid JSON");
    assertThat(items()).containsExactly("{'id':'3'}", "{'id':'4','name':'Di'}");
  }

  @Test
  void jsonBelowACommentOrTitleIsNotCsv() throws IOException {
    assertThat(importSample("slash-comment.jsonl")).isZero();
    assertThat(items()).hasSize(3);
    assertThat(importText("Exported on Monday\n/* 1 */\n{'id':'1'} // first\n")).isEqualTo(6);
    assertThat(messages).contains("line 1: invalid JSON", "1 of 2");
    assertThat(items()).hasSize(4);
    assertFails("{'id':'1'}\n/*\n{'id':'2'}", "line 2: unclosed comment");
  }

  @Test
  void partsOfAMalformedRecordAreNotItems() throws IOException {
    assertThat(
            importText(
                "{'id':'1'},'a':1}\n{'id':'2','a':[\n{'id':'3'},\n{'id':'4'}\n{'id':'5'}\n]}"))
        .isEqualTo(6);
    assertThat(items()).isEmpty();
  }
}
