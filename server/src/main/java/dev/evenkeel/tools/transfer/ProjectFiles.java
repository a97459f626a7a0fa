package dev.evenkeel.tools.transfer;

import static dev.evenkeel.tools.client.JsonText.object;
import static dev.evenkeel.tools.client.Responses.members;

import dev.evenkeel.data.model.AttributeValue;
import dev.evenkeel.data.model.AttributeValue.M;
import dev.evenkeel.data.model.AttributeValue.Null;
import dev.evenkeel.data.text.SyntaxException;
import dev.evenkeel.tools.client.JsonText;
import dev.evenkeel.tools.template.Project;
import dev.evenkeel.tools.template.Yaml;
import java.io.IOException;
import java.io.Reader;
import java.nio.file.AccessDeniedException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// Sorts the files of `--init` into definitions, items and the rest.
final class ProjectFiles {
  private static final int DEFINITION_CHARS_MAX = 16 << 20;
  private static final String CDK = "cdk.out";
  private static final String TERRAFORM =
      "Terraform files are not read; apply them to the running server, and then run 'evenkeel save'";

  /// Workbooks cannot be read, but the error tells the user how to save them.
  private static final List<String> ITEM_EXTENSIONS =
      List.of("jsonl", "ndjson", "csv", "tsv", "xlsx", "xls", "ods");

  private static final Pattern DEFINITION_WORD =
      Pattern.compile("KeySchema|AWS::|\"DataModel\"|(?m:^service:)");
  private static final Pattern SEED_WORD =
      Pattern.compile("(?i)^seeds?[._-]|(^|[._-])(seeds?|items|data)$");

  private final List<Path> given;
  private final Project project;

  /// Why each remaining JSON or YAML file is not a definition.
  private final Map<Path, String> rest = new LinkedHashMap<>();

  /// The remaining YAML files that are lists of mappings, and so may hold items.
  private final Map<Path, List<AttributeValue>> yamlLists = new HashMap<>();

  private interface Step {
    void run() throws SyntaxException;
  }

  private ProjectFiles(List<Path> given, Project.Options options) {
    this.given = given.stream().map(Path::normalize).toList();
    this.project =
        new Project(
            options,
            file -> parse(file, warning -> options.warnings().accept(file + ": " + warning)));
  }

  /// @throws SyntaxException with a reason that names the file and, if possible, the line
  static Project read(List<Path> paths, Project.Options options) throws SyntaxException {
    return new ProjectFiles(paths, options).read();
  }

  private Project read() throws SyntaxException {
    List<Path> files = new ArrayList<>();
    for (Path path : given) {
      list(path, files);
    }
    // A serverless.yml may include any other file.
    List<Path> ordered =
        files.stream()
            .distinct()
            .sorted(Comparator.comparing(file -> !stem(file).equals("serverless")))
            .toList();
    for (Path file : ordered) {
      if (!project.refersTo(file)) {
        attempt(file, () -> readDefinition(file));
      }
    }
    for (Path file : ordered) {
      attempt(file, () -> project.resolve(file));
    }
    for (Path file : rest.keySet()) {
      if (!project.refersTo(file)) {
        assign(file);
      }
    }
    for (Project.Items items : project.items()) {
      if (project.tables().stream()
          .noneMatch(table -> table.definition().name().equals(items.table()))) {
        throw problem(items.file(), "no file defines the table " + items.table());
      }
    }
    return project;
  }

  private static void attempt(Path file, Step step) throws SyntaxException {
    try {
      step.run();
    } catch (SyntaxException e) {
      throw problem(file, e.reason());
    }
  }

  /// Leaves out hidden files and the lock files of spreadsheet programs.
  private void list(Path path, List<Path> files) throws SyntaxException {
    if (!Files.exists(path)) {
      throw problem(path, "no such file or directory");
    }
    if (!Files.isDirectory(path)) {
      files.add(path);
      return;
    }
    if (Files.isRegularFile(path.resolve(CDK))) {
      listStacks(path, files);
      return;
    }
    try (Stream<Path> all = Files.list(path)) {
      for (Path each :
          all.filter(it -> !name(it).matches("(\\.|~\\$).*|.*\\.options")).sorted().toList()) {
        if (!Files.isDirectory(each)) {
          files.add(each);
        } else if (name(each).equals(CDK)) {
          list(each, files);
        } else if (!given.contains(each)) {
          project.note(each, "left out: add this directory to --init if it has tables or items");
        }
      }
    } catch (IOException e) {
      throw problem(path, reason(e));
    }
  }

  /// CDK does not delete the template of a stack that was removed, so this follows the manifest.
  private static void listStacks(Path assembly, List<Path> files) throws SyntaxException {
    Path file = assembly.resolve("manifest.json");
    StringBuilder listed = new StringBuilder();
    try (Stream<Path> all = Files.list(assembly)) {
      List<Path> entries = all.sorted().toList();
      listed.append(Files.readString(file));
      Predicate<Path> isListed = each -> listed.indexOf("\"" + name(each) + "\"") >= 0;
      // The templates of nested stacks are assets.
      for (Path each :
          entries.stream()
              .filter(it -> name(it).endsWith(".assets.json"))
              .filter(isListed)
              .toList()) {
        listed.append(Files.readString(each));
      }
      for (Path each : entries.stream().filter(isListed).toList()) {
        if (name(each).endsWith(".template.json")) {
          files.add(each);
        } else if (name(each).startsWith("assembly-")) {
          listStacks(each, files);
        }
      }
    } catch (IOException e) {
      throw problem(file, reason(e));
    }
  }

  private void readDefinition(Path file) throws SyntaxException {
    if (name(file).matches("serverless\\.[cm]?[jt]s")) {
      project.warn(
          file, "code is not run; save the output of 'serverless print' as serverless.yml");
    }
    String reason = "not a table definition, and no table is named " + stem(file);
    if (isYaml(file) || extension(file).matches("json|template")) {
      AttributeValue json = Null.INSTANCE;
      List<String> warnings = new ArrayList<>();
      try {
        json = parse(file, warnings::add);
      } catch (SyntaxException e) {
        if (DEFINITION_WORD.matcher(Seed.open(file).beginning()).find()) {
          throw e;
        }
        reason = e.reason();
      }
      boolean isRead = project.read(file, json) || readBatch(file, json);
      if (!isRead
          && isYaml(file)
          && json instanceof AttributeValue.L(var all)
          && !all.isEmpty()
          && all.stream().allMatch(M.class::isInstance)) {
        yamlLists.put(file, all);
      }
      if (isRead || yamlLists.containsKey(file)) {
        warnings.forEach(warning -> project.warn(file, warning));
      }
      if (isRead) {
        return;
      }
    }
    rest.put(file, reason);
  }

  /// Returns false unless the content is a request of BatchWriteItem, which may have several
  /// tables.
  private boolean readBatch(Path file, AttributeValue json) {
    Map<String, List<AttributeValue>> byTable = new LinkedHashMap<>();
    for (WriteRequest request : WriteRequest.allOf(M.of(members(json)))) {
      byTable
          .computeIfAbsent(
              request.table().replaceFirst("^arn:.*:table/", ""), _ -> new ArrayList<>())
          .add(object(request.table(), List.of(request.json())));
    }
    byTable.forEach(
        (table, requests) -> project.addItems(new Project.Items(file, table, requests)));
    return !byTable.isEmpty();
  }

  private void assign(Path file) throws SyntaxException {
    boolean hasItems = ITEM_EXTENSIONS.contains(extension(file));
    boolean isJson = extension(file).equals("json");
    boolean isList = yamlLists.containsKey(file);
    @Nullable String table =
        hasItems || isJson || isList || extension(file).equals("txt") ? tableOf(file) : null;
    if (table != null) {
      project.addItems(new Project.Items(file, table, yamlLists.get(file)));
    } else if (extension(file).matches("tf|tofu")) {
      reportTerraform(file);
    } else if (hasItems
        && !name(file).endsWith(".gz")
        && (given.contains(file) || !project.hasTemplate())) {
      throw problem(
          file,
          "no file defines the table "
              + stem(file)
              + "; rename this file, or pass only the others to --init");
    } else if (given.contains(file) || (isJson && !project.hasTemplate())) {
      throw problem(file, rest.get(file) + "; name an item file after its table");
    } else if (hasItems || isJson || isList) {
      project.warn(file, "left out: " + rest.get(file));
    } else {
      project.note(file, "left out: not a table definition or an item file");
    }
  }

  private void reportTerraform(Path file) throws SyntaxException {
    if (given.contains(file)) {
      throw problem(file, TERRAFORM);
    }
    if (project.tables().isEmpty() || Seed.open(file).beginning().contains("dynamodb")) {
      project.warn(file, "left out: " + TERRAFORM);
    }
  }

  /// Returns the one table that matches a file's name best, or null.
  private @Nullable String tableOf(Path file) {
    String stem = stem(file);
    String bare = extension(file).equals("txt") ? stem : SEED_WORD.matcher(stem).replaceAll("");
    List<Predicate<Project.Table>> rules =
        List.of(
            table -> table.definition().name().equals(stem),
            table -> stem(table.file()).equals(stem),
            table ->
                Stream.concat(Stream.of(table.definition().name()), table.aliases().stream())
                    .anyMatch(name ->
                        name.equalsIgnoreCase(stem)
                            || name.equalsIgnoreCase(bare)
                            || name.equalsIgnoreCase(bare + "Table")),
            _ -> bare.isEmpty());
    return rules.stream()
        .map(rule -> project.tables().stream().filter(rule).toList())
        .filter(tables -> tables.size() == 1)
        .map(tables -> tables.getFirst().definition().name())
        .findFirst()
        .orElse(null);
  }

  private static AttributeValue parse(Path file, Consumer<String> warnings) throws SyntaxException {
    ItemFile opened = Seed.open(file);
    if (name(file).startsWith(".env") || extension(file).equals("toml")) {
      return new AttributeValue.S(opened.beginning());
    }
    try (Reader reader = opened.reader()) {
      StringBuilder content = new StringBuilder();
      char[] chunk = new char[8_192];
      for (int read = reader.read(chunk); read >= 0; read = reader.read(chunk)) {
        if (content.append(chunk, 0, read).length() > DEFINITION_CHARS_MAX) {
          throw new SyntaxException("a definition can have at most 16 MB");
        }
      }
      boolean isJson =
          extension(file).equals("json")
              || (!isYaml(file) && opened.beginning().strip().startsWith("{"));
      return isJson ? JsonText.parse(content.toString()) : Yaml.parse(content.toString(), warnings);
    } catch (IOException e) {
      throw new SyntaxException(reason(e));
    }
  }

  static SyntaxException problem(Path file, String reason) {
    return new SyntaxException(file + ": " + reason);
  }

  static String reason(IOException cause) {
    return switch (cause) {
      case AccessDeniedException _ -> "permission denied";
      case NoSuchFileException _ -> "no such file";
      default -> "cannot be read: " + cause.getMessage();
    };
  }

  private static boolean isYaml(Path file) {
    return extension(file).matches("ya?ml");
  }

  private static String name(Path file) {
    return String.valueOf(file.getFileName());
  }

  private static String stem(Path file) {
    return name(file).replaceFirst("(?i)\\.[^.]*(\\.gz)?$", "");
  }

  private static String extension(Path file) {
    return name(file)
        .substring(stem(file).length())
        .toLowerCase(Locale.ROOT)
        .replaceAll("\\.gz$|\\.", "");
  }
}
