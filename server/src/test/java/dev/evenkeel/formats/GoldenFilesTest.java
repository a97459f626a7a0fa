package dev.evenkeel.formats;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assertions.assertAll;

import dev.evenkeel.data.model.Feature;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.HexFormat;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/// Checks the code against the golden files, and checks that the files are complete.
class GoldenFilesTest {
  /// Terms that are reachable from a decoded value, but never stored or transmitted.
  private static final Pattern NEVER_ENCODED =
      Pattern.compile(
          String.join(
              "|",
              // Keys are strings, numbers or binaries.
              "AttributeValue.Type.(BOOL|NULL|SS|NS|BS|L|M)",
              // The wire carries the AWS name, which another kind shares.
              "ApiException.Kind.SCALED_NOT_FOUND",
              // Only the request router creates the errors of IAM and STS.
              "ApiException.Kind.(EXPIRED_TOKEN|NO_SUCH_ENTITY|ENTITY_ALREADY_EXISTS|DELETE_CONFLICT)",
              "ApiException.Kind.(IAM_LIMIT_EXCEEDED|MALFORMED_POLICY_DOCUMENT)",
              "ApiException.Kind.(INVALID_IDENTITY_TOKEN|IDP_COMMUNICATION_ERROR)",
              "ApiException.Kind.(PACKED_POLICY_TOO_LARGE|KEY_NOT_FOUND)",
              // Only the request router creates the errors of Lambda.
              "ApiException.Kind.(INVALID_PARAMETER_VALUE|MAPPING_NOT_FOUND|RESOURCE_CONFLICT)",
              // Only the request router creates these errors of exports and imports.
              "ApiException.Kind.(EXPORT_CONFLICT|IMPORT_CONFLICT|INVALID_EXPORT_TIME)",
              // The caller detects these failures itself.
              "CallOutcome.Reason.(REQUEST_TOO_LARGE|TIMED_OUT)",
              // Expressions are bound before they are sent.
              "Operand.Placeholder|Path.Element.Alias"));

  private static final Path RESOURCES = Path.of("src/test/resources/dev/evenkeel/formats");
  private static final Path SOURCES = Path.of("src/main/java/dev/evenkeel");
  private static final Pattern CODEC_CONSTANT =
      Pattern.compile(
          "static final (?:(?:SystemRecord\\.)?Codec<.*>|TableItem|BackupItem|BackupPositionsItem) (\\w+) =");

  private final List<Golden> entries = Golden.all();

  /// Run with `-Dgolden.describe` to rewrite the values after a rename or for a new sample.
  @Test
  void everySampleDecodesToItsValue() {
    assertAll(entries.stream().map(entry -> () -> checkValue(entry)));
  }

  private static void checkValue(Golden entry) throws IOException {
    String value = Values.describe(entry.sample().decode().value);
    if (System.getProperty("golden.describe") != null) {
      Path file = RESOURCES.resolve(Golden.file(entry.version()));
      List<String> lines = new ArrayList<>(Files.readAllLines(file));
      assertThat(lines.set(entry.line(), "  " + value))
          .as("the line after %s", entry)
          .startsWith("  ");
      Files.write(file, lines);
    } else {
      assertThat(value).as("%s", entry).isEqualTo(entry.value());
    }
  }

  @Test
  void everySampleIsStillWrittenTheSameWay() {
    assertAll(entries.stream().map(entry -> () -> checkOutputs(entry)));
  }

  @Test
  void everyClusterVersionHasSamples() {
    assertThat(entries.stream().map(Golden::version).distinct())
        .containsExactlyElementsOf(
            IntStream.rangeClosed(Feature.UNRECORDED, Feature.NEWEST).boxed().toList());
  }

  private static void checkOutputs(Golden entry) throws IOException {
    for (Decoded.Output output : entry.sample().decode().outputs) {
      assertThat(HexFormat.of().formatHex(output.encoder().encode()))
          .as("%s", entry)
          .isEqualTo(HexFormat.of().formatHex(output.expected()));
    }
  }

  @Test
  void everyVariantConstantAndFieldHasASample() {
    assertThat(withoutSample(Terms.upTo(Feature.NEWEST).all))
        .as("add samples to the golden file of the newest version")
        .filteredOn(name -> !NEVER_ENCODED.matcher(name).matches())
        .isEmpty();
  }

  /// Returns the fields of the sampled classes, and the siblings of the sampled variants and enum
  /// constants, that no sample uses.
  static List<String> withoutSample(Set<Object> sampled) {
    Set<Object> required = new HashSet<>();
    for (Object term : sampled) {
      if (term instanceof Enum<?> constant) {
        required.addAll(List.of(constant.getDeclaringClass().getEnumConstants()));
      } else if (term instanceof Class<?> type) {
        required.addAll(Values.fields(type));
        addFamilies(type, required);
      }
    }
    required.removeAll(sampled);
    return required.stream().map(Terms::name).sorted().toList();
  }

  private static void addFamilies(Class<?> type, Set<Object> variants) {
    for (Class<?> family : type.getInterfaces()) {
      if (family.isSealed() && Values.isOwn(family)) {
        addVariants(family, variants);
        addFamilies(family, variants);
      }
    }
  }

  private static void addVariants(Class<?> type, Set<Object> variants) {
    if (type.isEnum()) {
      variants.addAll(List.of(type.getEnumConstants()));
    } else if (type.isSealed()) {
      Stream.of(type.getPermittedSubclasses()).forEach(each -> addVariants(each, variants));
    } else {
      variants.add(type);
    }
  }

  @Test
  void everySystemRecordHasASample() throws IOException {
    Set<Object> sampled = Terms.upTo(Feature.NEWEST).all;
    assertThat(SystemRecordSamples.CODECS.keySet())
        .allMatch(key -> sampled.contains("system key " + key));
    Set<String> constants = new TreeSet<>();
    try (Stream<Path> files = Files.walk(SOURCES)) {
      for (Path file : files.filter(path -> path.toString().endsWith(".java")).toList()) {
        String type = SOURCES.relativize(file).toString().replace(".java", "#").replace('/', '.');
        CODEC_CONSTANT
            .matcher(Files.readString(file))
            .results()
            .forEach(match -> constants.add(type + match.group(1)));
      }
    }
    // The samples themselves decode the records that the server no longer reads.
    assertThat(constants)
        .hasSameElementsAs(
            SystemRecordSamples.CODECS.values().stream()
                .filter(each -> !each.startsWith("formats."))
                .toList());
  }
}
