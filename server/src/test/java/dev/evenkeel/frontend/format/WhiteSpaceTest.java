package dev.evenkeel.frontend.format;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import dev.evenkeel.cluster.catalogue.Transfer.Format;
import dev.evenkeel.data.codec.BinaryItem;
import dev.evenkeel.data.model.AttributeValue;
import dev.evenkeel.data.text.SyntaxException;
import dev.evenkeel.simulation.TestSeed;
import dev.evenkeel.tools.client.JsonText;
import dev.evenkeel.tools.client.Responses;
import dev.evenkeel.tools.transfer.FileParser;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.SplittableRandom;
import java.util.TreeMap;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/// White space between JSON or Ion tokens never changes what is imported. In the templates, a space
/// separates tokens, and a backtick stands for `"`.
@Tag("seeded")
class WhiteSpaceTest {
  private static final int FILES = 200;
  private static final List<String> BLANKS =
      List.of("", "", " ", "\t", "\n", "\n", "\r", "\r\n", "\n  ", " \n\n");
  private static final String OPTIONS =
      "{`Format`:`AUTO`,`Table`:{`TableName`:`tab`,`KeySchema`:[{`AttributeName`:`id`,`KeyType`:`HASH`}],"
          + "`AttributeDefinitions`:[{`AttributeName`:`id`,`AttributeType`:`N`}]}}\n";
  private static final List<Sample<AttributeValue>> SCALARS =
      List.of(
          new Sample<>(
              new AttributeValue.S("}]\"//#\\"), "{ `S` : `}]\\`//#\\\\` }", "`}]\\`//#\\\\`"),
          new Sample<>(
              new AttributeValue.S("'a\n{/*"),
              "{ `S` : `'a\\n{/*` }",
              "'''\\'a\n{''' /*}*/ '''/*'''"),
          new Sample<>(new AttributeValue.S("{"), "{ `S` : `{` }", "`\\\n{`"),
          new Sample<>(AttributeValue.N.of(-15), "{ `N` : `-15` }", "'{' :: -1.5d1 //`]\n"),
          new Sample<>(AttributeValue.B.of((byte) -1, (byte) -1), "{ `B` : `//8=` }", "{{ //8= }}"),
          new Sample<>(
              new AttributeValue.SS(List.of("a")), "{ `SS` : [ `a` ] }", "$dynamodb_SS :: [ `a` ]"),
          new Sample<>(AttributeValue.Null.INSTANCE, "{ `NULL` : true }", "null"));

  private final SplittableRandom random = new SplittableRandom(TestSeed.VALUE);

  private record Sample<T>(T value, String json, String ion) {}

  private <T> T any(List<T> choices) {
    return choices.get(random.nextInt(choices.size()));
  }

  private Sample<AttributeValue> value(int depth) {
    if (depth == 0 || random.nextInt(3) == 0) {
      return any(SCALARS);
    }
    Sample<AttributeValue> a = value(depth - 1);
    Sample<AttributeValue> b = value(depth - 1);
    return random.nextBoolean()
        ? new Sample<>(
            new AttributeValue.L(List.of(a.value(), b.value())),
            "{ `L` : [ " + a.json() + " , " + b.json() + " ] }",
            "[ " + a.ion() + " , " + b.ion() + " ]")
        : new Sample<>(
            AttributeValue.M.of(Map.of("Item", a.value())),
            "{ `M` : { `Item` : " + a.json() + " } }",
            "{ Item : " + a.ion() + " }");
  }

  private List<Sample<BinaryItem>> items() {
    List<Sample<BinaryItem>> items = new ArrayList<>();
    for (int id = random.nextInt(4); id >= 0; id--) {
      Sample<AttributeValue> v = value(3);
      items.add(
          new Sample<>(
              BinaryItem.of(new TreeMap<>(Map.of("id", AttributeValue.N.of(id), "v", v.value()))),
              "{ `id` : { `N` : `" + id + "` } , `v` : " + v.json() + " }",
              any(
                      List.of(
                          "{ Item",
                          "$ion_1_0 { 'Item'",
                          "a :: $b :: { Item",
                          "$ion_symbol_table :: { symbols : [ `Item` ] } { $10"))
                  + " : { id : "
                  + id
                  + " , v : "
                  + v.ion()
                  + " } }"));
    }
    return items;
  }

  private String spaced(String template) {
    StringBuilder text = new StringBuilder(any(BLANKS));
    for (String token : template.replace('`', '"').split(" ", -1)) {
      text.append(token).append(any(BLANKS));
    }
    return text.toString();
  }

  private static String json(List<Sample<BinaryItem>> items, String wrapper, String separator) {
    return items.stream()
        .map(each -> wrapper.replace("@", each.json()))
        .collect(Collectors.joining(separator));
  }

  @Test
  void importTableReadsEveryLayout() {
    for (int i = 0; i < FILES; i++) {
      List<Sample<BinaryItem>> items = items();
      Parsed expected = new Parsed(items.stream().map(Sample::value).toList(), List.of());
      String json = spaced(json(items, "{ `Item` : @ }", " "));
      String ion = spaced(items.stream().map(Sample::ion).collect(Collectors.joining(" ")));

      assertThat(Parsed.of(Format.DYNAMODB_JSON, json)).as("%s", json).isEqualTo(expected);
      assertThat(Parsed.of(Format.ION, ion)).as("%s", ion).isEqualTo(expected);
    }
  }

  @Test
  void cliAndConsoleReadEveryLayout() throws SyntaxException {
    for (int i = 0; i < FILES; i++) {
      List<Sample<BinaryItem>> items = items();
      String array = "[ " + json(items, "@", " , ") + " ]";
      String file =
          spaced(
              any(
                  List.of(
                      array,
                      json(items, "@", " "),
                      json(items, "{ `Item` : @ }", " "),
                      json(items, "{ `Items` : [ @ ] }", " "),
                      "{ `Count` : 1 , `Items` : " + array + " }",
                      "{ `tab` : [ "
                          + json(items, "{ `PutRequest` : { `Item` : @ } }", " , ")
                          + " ] }")));

      Map<String, AttributeValue> result =
          Responses.members(
              JsonText.parse(FileParser.parse((OPTIONS.replace('`', '"') + file).getBytes(UTF_8))));

      assertThat(Responses.elements(result.get("rejections"))).as("%s", file).isEmpty();
      assertThat(
              Responses.objects(result.get("items")).stream()
                  .map(each -> each.get("item"))
                  .toList())
          .as("%s", file)
          .isEqualTo(Responses.elements(JsonText.parse(array.replace('`', '"'))));
    }
  }
}
