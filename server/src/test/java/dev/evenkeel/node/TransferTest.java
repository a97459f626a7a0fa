package dev.evenkeel.node;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import dev.evenkeel.config.Settings;
import dev.evenkeel.config.SettingsFixture;
import dev.evenkeel.tools.cli.RootCommand;
import dev.evenkeel.tools.cli.server.Launcher;
import dev.evenkeel.tools.cli.shell.CommandContext;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.PrintStream;
import java.nio.charset.Charset;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.zip.GZIPOutputStream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// Tests importing real-world files into tables and exporting tables to files.
class TransferTest {
  private static final String CSV =
      """
      country;city;people;price;zip;opened
      PT;Évora;53591;1,50;07000;01/02/2024
      PT;Porto;231962;2,75;04000;
      """;

  private static Launcher.Running node;

  @TempDir private Path directory;
  private final ByteArrayOutputStream out = new ByteArrayOutputStream();
  private final ByteArrayOutputStream err = new ByteArrayOutputStream();
  private byte[] in = {};

  @BeforeAll
  static void start(@TempDir Path data) throws Exception {
    Settings settings = SettingsFixture.of(data, "in-memory=true");
    node = new NodeLauncher().start(settings, _ -> {});
  }

  @AfterAll
  static void stop() {
    node.close();
  }

  @BeforeEach
  void createTable() {
    run("drop", "places", "--yes");
    assertThat(run("create", "places", "country", "city")).isZero();
  }

  private int run(String... command) {
    out.reset();
    err.reset();
    CommandContext context =
        new CommandContext(
            Map.of("AWS_ENDPOINT_URL_DYNAMODB", "http://127.0.0.1:" + node.address().getPort()),
            new ByteArrayInputStream(in),
            new PrintStream(out, true, UTF_8),
            new PrintStream(err, true, UTF_8),
            false,
            false);
    return RootCommand.run(command, new NodeLauncher(), context);
  }

  private Path file(String name, String text, Charset encoding) throws IOException {
    return Files.write(directory.resolve(name), text.getBytes(encoding));
  }

  /// Imports a file and returns the table's items, sorted.
  private List<String> imported(Path file, String... options) {
    List<String> command = new ArrayList<>(List.of("import", "places", file.toString()));
    command.addAll(Arrays.asList(options));
    assertThat(run(command.toArray(String[]::new))).as(err.toString(UTF_8)).isZero();
    return items();
  }

  private List<String> items() {
    String previousErrors = err.toString(UTF_8);
    assertThat(run("export", "places")).isZero();
    err.writeBytes(previousErrors.getBytes(UTF_8));
    return out.toString(UTF_8).replace('"', '\'').lines().sorted().toList();
  }

  private String errors() {
    return err.toString(UTF_8);
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "plain",
        "UTF-16",
        "windows-1252",
        "mark",
        "crlf",
        "tabs",
        "title",
        "gzip",
        "empty"
      })
  void importsSpreadsheetCsvVariants(String variant) throws IOException {
    Path file =
        switch (variant) {
          case "UTF-16", "windows-1252" -> file("a.csv", CSV, Charset.forName(variant));
          case "mark" -> file("a.csv", "\uFEFF" + CSV, UTF_8);
          case "crlf" -> file("a.csv", CSV.replace("\n", "\r\n"), UTF_8);
          case "tabs" -> file("a.txt", CSV.replace(';', '\t'), UTF_8);
          case "title" -> file("a.csv", "Places;;;;;\n\nas of May\n" + CSV, UTF_8);
          case "empty" ->
              file("a.csv", CSV.replace("\nPT;P", "\n;;;;;\n\nPT;P") + ";;;;;\n", UTF_8);
          case "capitals" -> file("a.csv", CSV.replace("country;city", "Country;CITY"), UTF_8);
          case "spaced" -> file("a.csv", CSV.replace(";", "; "), UTF_8);
          case "gzip" -> {
            Path packed = directory.resolve("a.csv.gz");
            try (GZIPOutputStream to = new GZIPOutputStream(Files.newOutputStream(packed))) {
              to.write(CSV.getBytes(UTF_8));
            }
            yield packed;
          }
          default -> file("a.csv", CSV, UTF_8);
        };
    String[] options = {};
    if (Charset.isSupported(variant)) {
      assertThat(run("import", "places", file.toString())).isEqualTo(2);
      assertThat(errors()).contains("invalid UTF-8", "--encoding");
      options = new String[] {"--encoding", variant};
    }
    assertThat(imported(file, options))
        .containsExactly(
            "{'city':'Porto','country':'PT','people':231962,'price':2.75,'zip':'04000'}",
            "{'city':'Évora','country':'PT','opened':'01/02/2024','people':53591,'price':1.5,'zip':'07000'}");
    assertThat(errors()).contains("people=number, price=number");
  }

  @Test
  void rejectsAmbiguousNumber() throws IOException {
    Path file = file("a.csv", "country;city;people\nPT;Porto;231.962\n", UTF_8);
    assertThat(run("import", "places", file.toString())).isEqualTo(2);
    assertThat(errors())
        .contains("line 2: ambiguous number '231.962' in column 'people'")
        .contains("--decimal comma");
    assertThat(imported(file, "--decimal", "comma"))
        .containsExactly("{'city':'Porto','country':'PT','people':231962}");
    assertThat(imported(file, "--decimal", "point"))
        .containsExactly("{'city':'Porto','country':'PT','people':231.962}");
    assertThat(imported(file, "--types", "people=string"))
        .containsExactly("{'city':'Porto','country':'PT','people':'231.962'}");
  }

  @Test
  void acceptsStandardAndOlderTypeNames() throws IOException {
    Path file = file("a.csv", "country,city,a,b,c,d\nPT,A,1,true,02,aGk=\n", UTF_8);
    for (String types : List.of("a=string,b=boolean,c=number,d=binary", "a=text,b=truth,c=N,d=B")) {
      assertThat(imported(file, "--types", types))
          .containsExactly("{'a':'1','b':true,'c':2,'city':'A','country':'PT','d':{'B':'aGk='}}");
    }
    assertThat(run("import", "places", file.toString(), "--types", "a=word")).isEqualTo(2);
    assertThat(errors()).contains("'word' is not one of string, number, boolean, binary or json");
  }

  @Test
  void reportsNonNumericCellInNumericColumn() throws IOException {
    String text = "country,city,n,m\nPT,A,1,\"1,234.5\"\nPT,B,12a,2\nPT,C,3,3\n";
    Path file = file("a.csv", text, UTF_8);
    assertThat(imported(file, "--decimal", "point"))
        .contains("{'city':'A','country':'PT','m':1234.5,'n':'1'}");
    assertThat(errors())
        .contains("n is imported as strings because line 3 has '12a', which is not a number");
    assertThat(run("import", "places", file.toString(), "--types", "n=number")).isEqualTo(6);
    assertThat(errors()).contains("line 3: invalid value '12a' in column 'n': expected number");
  }

  @Test
  void rejectsFileWithoutKeyColumns() throws IOException {
    Path file = file("a.csv", "Places\nland,city\nPT,Porto\n", UTF_8);
    assertThat(run("import", "places", file.toString())).isEqualTo(2);
    assertThat(errors())
        .isEqualTo(
            "evenkeel: no header row names the key of table 'places' (country, city);"
                + " the file starts with: Places\n");
  }

  @Test
  void rejectedRowsCanBeFixedAndReimported() throws IOException {
    Path file =
        file("a.csv", "country,city,people\nPT,Porto,1\n,Faro,2\nPT,Vila,3,4\nPT,Porto,5\n", UTF_8);
    assertThat(run("import", "places", file.toString(), "--json")).isEqualTo(6);
    assertThat(out.toString(UTF_8))
        .startsWith("{\"items\":4,\"refused\":2,\"repeated\":1,\"file\":\"");
    assertThat(errors())
        .contains("line 3: key attribute 'country' is missing")
        .contains("line 4: the row has 4 cells but the header has 3")
        .contains("1 replaced an earlier item with the same key")
        .contains("2 of 4 were rejected");
    assertThat(items()).containsExactly("{'city':'Porto','country':'PT','people':5}");
    Path rejected = directory.resolve("a.refused.csv");
    assertThat(Files.readString(rejected).replace("\uFEFF", "").lines())
        .containsExactly(
            "(refused because),country,city,people",
            "line 3: key attribute 'country' is missing,,Faro,2",
            "line 4: the row has 4 cells but the header has 3,PT,Vila,3,4");
    Files.writeString(
        rejected, Files.readString(rejected).replace(",,Faro", ",PT,Faro").replace("3,4", "3"));
    assertThat(imported(rejected)).hasSize(3).contains("{'city':'Faro','country':'PT','people':2}");
  }

  @Test
  void jsonIsReadInEachOfItsForms() throws IOException {
    String porto = "{\"country\":\"PT\",\"city\":\"Porto\",\"n\":1.50}";
    String faro = "{\"country\":{\"S\":\"PT\"},\"city\":{\"S\":\"Faro\"}}";
    List<String> expected =
        List.of("{'city':'Faro','country':'PT'}", "{'city':'Porto','country':'PT','n':1.5}");
    for (String text :
        List.of(
            porto + "\n\n" + faro + "\n",
            "{\"Item\":" + faro + "}\r\n" + porto,
            "[" + porto + ",\n " + faro + "]",
            "{\n  \"Items\": ["
                + porto
                + ","
                + faro
                + "],\n  \"Count\": 2,\n  \"ScannedCount\": 2\n}",
            porto.replace(",", ",\n") + "\n" + faro)) {
      createTable();
      assertThat(imported(file("a.json", text, UTF_8))).as(text).isEqualTo(expected);
    }
    createTable();
    in = (porto + "\n" + faro).getBytes(UTF_8);
    assertThat(run("import", "places", "-")).isZero();
    assertThat(items()).isEqualTo(expected);
  }

  @Test
  void invalidJsonLineDoesNotStopImport() throws IOException {
    String good = "{\"country\":\"PT\",\"city\":\"Porto\"}\n";
    Path file =
        file(
            "a.jsonl",
            "{\"country\":\"PT\",}\n" + good + "{\"country\":1,\"city\":\"x\"}\n",
            UTF_8);
    assertThat(run("import", "places", file.toString())).isEqualTo(6);
    assertThat(items()).hasSize(1);
    assertThat(directory.resolve("a.refused.jsonl"))
        .content()
        .contains("# line 1: invalid JSON: trailing comma before }")
        .endsWith(
            "# line 3: key attribute 'country' has type N, but the table requires S\n{\"country\":1,\"city\":\"x\"}\n");
  }

  @ParameterizedTest
  @ValueSource(strings = {"a.csv", "a.json", "a.jsonl", "a.dynamodb"})
  void everyFormatRoundTrips(String name) throws IOException {
    String items =
        """
        {"country":"1","city":"=1+1","n":1,"mixed":1,"digits":"12","s":{"SS":["a","b"]},"b":{"B":"aGk="}}
        {"country":"2","city":"'=x","n":-2.5,"mixed":"x","digits":"3","none":null,"empty":"","m":{"S":[1]}}
        {"country":"3","city":"a,\\"b\\"\\r\\nc","yes":true,"mixed":{"NS":["1"]},"l":[1,"x"],"m":{"a":{"M":{}}}}
        {"country":"4","city":" x ","yes":false,"mixed":"{\\"N\\":\\"1\\"}","text":"true","l":[]}
        """;
    List<String> before = imported(file("first.jsonl", items, UTF_8));
    assertThat(before).hasSize(4);
    Path file = directory.resolve(name);
    String format = name.substring(2);
    assertThat(run("export", "places", file.toString(), "--format", format)).as(errors()).isZero();
    createTable();
    assertThat(imported(file)).isEqualTo(before);
  }

  @Test
  void aCsvFileOpensInASpreadsheetAsText() throws IOException {
    imported(
        file("a.jsonl", "{\"country\":\"PT\",\"city\":\"=1+1\",\"zip\":\"4000\",\"n\":2}", UTF_8));
    Path file = directory.resolve("b.csv");
    assertThat(run("export", "places", file.toString())).isZero();
    assertThat(file).content().isEqualTo("\uFEFFcountry,city,n,zip\r\nPT,'=1+1,2,'4000\r\n");
  }

  @Test
  void leadingZerosAndPlusSignsSurviveASpreadsheetAndAnImport() throws IOException {
    String item = "{\"country\":\"+351\",\"city\":\"Porto\",\"zip\":\"04000\"}";
    List<String> before = imported(file("a.jsonl", item, UTF_8));
    Path file = directory.resolve("b.csv");

    assertThat(run("export", "places", file.toString())).isZero();

    assertThat(file).content().endsWith("\"=\"\"+351\"\"\",Porto,\"=\"\"04000\"\"\"\r\n");
    createTable();
    assertThat(imported(file)).isEqualTo(before);
  }

  @Test
  void aTableWithoutItemsIsAnEmptyFile() throws IOException {
    assertThat(run("export", "places", directory.resolve("a.json").toString())).isZero();
    assertThat(directory.resolve("a.json")).content().isEqualTo("[\n]\n");
    assertThat(run("import", "places", file("b.csv", "", UTF_8).toString())).isEqualTo(2);
    assertThat(errors()).isEqualTo("evenkeel: the file is empty\n");
  }
}
