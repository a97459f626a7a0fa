package dev.evenkeel.node;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/// A file with one sensible reading is imported without options. A file with two stops before the
/// first write, and names the option that decides. In the files, `/` between spaces is a line
/// break, and `'` stands for `"`.
@Tag("extended")
class ImportReadingsTest extends NodeCommands {
  @TempDir private Path directory;

  @BeforeEach
  void createTable() {
    run("drop", "things", "--yes");
    assertThat(run("create", "things", "k")).isZero();
  }

  private static String text(String file) {
    return file.replace(" / ", "\n").replace('\'', '"');
  }

  private int importFile(byte[] content, String... options) throws IOException {
    Path file = Files.write(directory.resolve("input"), content);
    return run(
        Stream.concat(Stream.of("import", "things", file.toString()), Stream.of(options))
            .toArray(String[]::new));
  }

  private String items() {
    return succeed("scan", "things").lines().sorted().collect(Collectors.joining(" "));
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '~',
      textBlock =
          """
          k,v / a,'1,234.50' / b,19.99 / c,'12,000.00' | {'k':'a','v':1234.5} {'k':'b','v':19.99} {'k':'c','v':12000}
          k;v / a;19,99 / b;1.234,50 | {'k':'a','v':19.99} {'k':'b','v':1234.5}
          k;v / a;1\u00A0234,5 / b;2 345,5 | {'k':'a','v':1234.5} {'k':'b','v':2345.5}
          k;v / a;1.234.567 / b;231.962 | {'k':'a','v':1234567} {'k':'b','v':231962}
          k;v;w / a;231.962;1,5 | {'k':'a','v':231962,'w':1.5}
          k,v,w / a,'1,234','2,345.5' | {'k':'a','v':1234,'w':2345.5}
          k,v / a,1.234 | {'k':'a','v':1.234}
          k;v / a;192.168.100.200 | {'k':'a','v':'192.168.100.200'}
          k;v / a;1,5 / b;2.5 | {'k':'a','v':'1,5'} {'k':'b','v':'2.5'}
          k,v / a,9.90 / b,5 / c,5.00 / d,1.5 | {'k':'a','v':9.9} {'k':'b','v':5} {'k':'c','v':5} {'k':'d','v':1.5}
          k,v / a,12 / b,12a / c,N/A | {'k':'a','v':'12'} {'k':'b','v':'12a'} {'k':'c','v':'N/A'}
          k,v / a,5 / k,v / b,6 / \uFEFFk,v | {'k':'a','v':5} {'k':'b','v':6}
          k, v / a, Porto / b,'Faro, Sul' | {'k':'a','v':'Porto'} {'k':'b','v':'Faro, Sul'}
          k,,v / a,,Porto | {'k':'a','v':'Porto'}
          k,v,w / a,1 / b,2,x | {'k':'a','v':1} {'k':'b','v':2,'w':'x'}
          {'k':'a','price':5,'sizes':{'S':'sold out'}} | {'k':'a','price':5,'sizes':{'M':{'S':{'S':'sold out'}}}}
          {'k':'a','b':{'B':'aGk='},'s':[{'SS':['x']}]} | {'k':'a','b':{'B':'aGk='},'s':[{'SS':['x']}]}
          """)
  void aFileWithOneReadingNeedsNoOption(String file, String expected) throws IOException {
    assertThat(importFile(text(file).getBytes(UTF_8))).as(errors()).isZero();
    assertThat(errors()).doesNotContain("warning");
    assertThat(items()).isEqualTo(expected);

    String exported = directory.resolve("exported.csv").toString();
    assertThat(run("export", "things", exported)).isZero();
    createTable();
    assertThat(run("import", "things", exported)).as(errors()).isZero();
    assertThat(items()).isEqualTo(expected);
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '~',
      textBlock =
          """
          k,v / a,'1,234' | line 2: ambiguous number '1,234' | --decimal point | {'k':'a','v':1234}
          k;v / a;1,234 | line 2: ambiguous number '1,234' | --decimal comma | {'k':'a','v':1.234}
          k,v,w / a,1.234,'1,5' | line 2: ambiguous number '1.234' | --decimal comma | {'k':'a','v':1234,'w':1.5}
          k,v / a,1.10 / b,1.1 | line 3: '1.1' would become the same number | --types v=string | {'k':'a','v':'1.10'} {'k':'b','v':'1.1'}
          k,v / a,9.9 / b,9.90 | line 3: '9.90' would become the same number | --types v=number | {'k':'a','v':9.9} {'k':'b','v':9.9}
          k,v / a,5 / b,N/A | line 3: 'N/A' is not of type number | --no-value N/A | {'k':'a','v':5} {'k':'b'}
          k,v / a,- / -,true | line 2: '-' is not of type boolean | --no-value - | {'k':'-','v':true} {'k':'a'}
          k,v / a,5 / b,N/A | line 3: 'N/A' is not of type number | --types v=string | {'k':'a','v':'5'} {'k':'b','v':'N/A'}
          k,,v / a,needed,Porto | line 2: 'needed' is in column 2, which has no name | --skip-unnamed | {'k':'a','v':'Porto'}
          {'Items':[{'k':{'S':'a'}}],'LastEvaluatedKey':{'k':{'S':'a'}}} | line 1: the last page has a LastEvaluatedKey | --partial-scan | {'k':'a'}
          """)
  void aFileWithTwoReadingsStopsAndNamesTheOption(
      String file, String cause, String option, String expected) throws IOException {
    byte[] content = text(file).getBytes(UTF_8);
    assertThat(importFile(content)).isEqualTo(2);
    assertThat(errors()).contains(cause, option);
    assertThat(items()).isEmpty();

    assertThat(importFile(content, option.split(" ", -1))).as(errors()).isZero();
    assertThat(items()).isEqualTo(expected);

    String exported = directory.resolve("exported.csv").toString();
    assertThat(run("export", "things", exported)).isZero();
    createTable();
    assertThat(run("import", "things", exported)).as(errors()).isZero();
    assertThat(items()).isEqualTo(expected);
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '~',
      textBlock =
          """
          k,v / ,kg / a,5 / b,12 | line 2: key attribute 'k' is missing | {'k':'a','v':5} {'k':'b','v':12}
          k,v / x,kg,more / a,5 | line 2: the row has 3 cells | {'k':'a','v':5}
          k,v,w / a,545923,Lisboa / b,231 | line 3: the row has 2 cells but the header has 3; the file may be truncated | {'k':'a','v':545923,'w':'Lisboa'}
          """)
  void aRejectedRowDecidesNoType(String file, String reason, String expected) throws IOException {
    assertThat(importFile(text(file).getBytes(UTF_8))).isEqualTo(6);
    assertThat(errors()).contains(reason);
    assertThat(items()).isEqualTo(expected);
  }

  @Test
  void noEncodingIsGuessed() throws IOException {
    byte[] file = "k,city\na,\u00A3\u00F3d\u009F\n".getBytes(ISO_8859_1);
    assertThat(importFile(file)).isEqualTo(2);
    assertThat(errors()).contains("line 2: invalid UTF-8", "pass --encoding");
    assertThat(items()).isEmpty();

    assertThat(importFile(file, "--encoding", "windows-1250")).isZero();
    assertThat(items()).isEqualTo("{'k':'a','city':'Łódź'}");
  }

  @Test
  void typesCanNameAColumnWithACommaButNotAJsonMember() throws IOException {
    assertThat(importFile("k;a,b;c\nx;1;2".getBytes(UTF_8), "--types", "a,b=string,c=string"))
        .isZero();
    assertThat(importFile("{\"k\":\"y\",\"c\":2}".getBytes(UTF_8), "--types", "c=string"))
        .isEqualTo(2);
    assertThat(items()).isEqualTo("{'k':'x','a,b':'1','c':'2'}");
  }

  @Test
  void stringsThatResembleNumbersOrTheHeaderSurviveAnExport() throws IOException {
    importFile(text("{'k':'k','v':'v','w':'w'} / {'k':'a','v':'x'}").getBytes(UTF_8));
    String exported = directory.resolve("exported.csv").toString();
    for (String item : new String[] {"{'k':'a','v':'x'}", "{'k':'k','v':'1,234.50','w':'N/A'}"}) {
      succeed("put", "things", text(item));
      String expected = items();
      assertThat(run("export", "things", exported)).isZero();
      createTable();
      assertThat(run("import", "things", exported)).as(errors()).isZero();
      assertThat(items()).isEqualTo(expected);
    }
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '~',
      textBlock =
          """
          '10115' | v=10117 | '10117'
          'no' | v=true | 'true'
          5 | v=007 | 7
          null | v=5 | 5
          {'zips':['1','2']} | v.zips[1]=3 | {'zips':['1','3']}
          {'NS':['1']} | v=[2] | {'NS':['2']}
          '10115' | v={'N':'10117'} | 10117
          5 | v='5' | '5'
          """)
  void anUpdatedAttributeKeepsItsTypeUnlessJsonStatesAnother(
      String before, String assignment, String after) {
    succeed("put", "things", text("{'k':'a','v':" + before + "}"));
    succeed("update", "things", "a", "--set", text(assignment));
    assertThat(items()).isEqualTo("{'k':'a','v':" + after + "}");
  }

  @Test
  void aValueThatDoesNotFitTheAttributeIsRejected() {
    succeed("put", "things", text("{'k':'a','v':5}"));
    assertThat(run("update", "things", "a", "--set", "v=1,5")).isEqualTo(2);
    assertThat(errors()).contains("'v' has type N", "pass --set 'v={\"S\":\"1,5\"}'");
    assertThat(items()).isEqualTo("{'k':'a','v':5}");
  }
}
