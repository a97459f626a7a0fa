package dev.evenkeel.tools.cli.admin;

import dev.evenkeel.config.CommandException;
import dev.evenkeel.config.ExitCodes;
import dev.evenkeel.config.Suggestions;
import dev.evenkeel.data.admin.SettingList;
import dev.evenkeel.data.model.AttributeValue;
import dev.evenkeel.tools.cli.shell.ClientCommand;
import dev.evenkeel.tools.cli.shell.CommandContext;
import dev.evenkeel.tools.cli.shell.TextTable;
import dev.evenkeel.tools.client.ClientException;
import dev.evenkeel.tools.client.DynamoClient;
import dev.evenkeel.tools.client.Fields;
import dev.evenkeel.tools.client.JsonText;
import dev.evenkeel.tools.cluster.ClusterClient;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/// `evenkeel config`: shows and changes the settings that must be equal in the whole cluster.
@Command(
    name = "config",
    description = "Show or change the settings of the whole cluster, without a restart.",
    footer = {"", "A stored value takes precedence over each process's flag, variable and file."})
public final class ConfigCommand {
  private ConfigCommand() {}

  public static CommandLine line(CommandContext context) {
    return new CommandLine(new ConfigCommand())
        .addSubcommand(new ListAll(context))
        .addSubcommand(new Get(context))
        .addSubcommand(new Store(context))
        .addSubcommand(new Reset(context));
  }

  private abstract static class Subcommand extends ClientCommand {
    @Option(names = "--json", description = "Print the result as a JSON object.")
    boolean json;

    Subcommand(CommandContext context) {
      super(context);
    }

    /// Prints one row for each value that is in force somewhere.
    int show(List<SettingList.Setting> settings, List<String> unknown) {
      TextTable table = new TextTable();
      table.add(List.of("SETTING", "SCOPE", "VALUE", "SOURCE", "PROCESSES"));
      List<String> notes = new ArrayList<>();
      for (SettingList.Setting setting : settings) {
        for (SettingList.Value value : setting.values()) {
          boolean isEverywhere = setting.values().size() == 1;
          table.add(
              List.of(
                  setting.name(),
                  setting.scope(),
                  value.value().isEmpty() ? "-" : value.value(),
                  value.source(),
                  isEverywhere ? "all" : String.join(", ", value.processes())));
        }
        if (setting.differs()) {
          notes.add("The processes differ in " + setting.name() + ".");
        }
        if (setting.stored() != null
            && setting.values().stream().noneMatch(each -> each.source().equals("cluster"))) {
          notes.add(
              "No process uses the stored value '"
                  + setting.stored()
                  + "' of "
                  + setting.name()
                  + ".");
        }
      }
      if (!unknown.isEmpty()) {
        notes.add("The settings of " + String.join(", ", unknown) + " are unknown.");
      }
      table.lines().forEach(this::print);
      if (!notes.isEmpty()) {
        print("\n" + String.join("\n", notes));
      }
      return ExitCodes.OK;
    }

    int showChange(Fields response) throws ClientException {
      if (json) {
        return showJson(response.json());
      }
      SettingList.Change change = response.as(SettingList.Change.class);
      print(
          change.name()
              + ": '"
              + change.oldValue()
              + "' ("
              + change.oldSource()
              + ") -> '"
              + change.newValue()
              + "' ("
              + change.newSource()
              + ")");
      print(
          change.newSource().equals("cluster")
              ? "All nodes and routers apply it within seconds."
              : "Each node and router uses its own value within seconds.");
      return ExitCodes.OK;
    }

    int showJson(AttributeValue value) {
      print(JsonText.text(value));
      return ExitCodes.OK;
    }
  }

  @Command(
      name = "list",
      description = "List the values in force, and where they come from.",
      footer = {"", "A setting whose scope is 'local' changes only with a restart."})
  private static final class ListAll extends Subcommand {
    ListAll(CommandContext context) {
      super(context);
    }

    @Override
    protected int run(DynamoClient client) throws ClientException, InterruptedException {
      Fields response = ClusterClient.of(client).read("ListSettings");
      SettingList list = response.as(SettingList.class);
      return json ? showJson(response.json()) : show(list.settings(), list.unknown());
    }
  }

  @Command(name = "get", description = "Show one setting.")
  private static final class Get extends Subcommand {
    @Parameters(paramLabel = "NAME", description = "The setting, such as tables-max.")
    private String name = "";

    Get(CommandContext context) {
      super(context);
    }

    @Override
    protected int run(DynamoClient client)
        throws ClientException, CommandException, InterruptedException {
      Fields response = ClusterClient.of(client).read("ListSettings");
      SettingList list = response.as(SettingList.class);
      List<String> names = list.settings().stream().map(SettingList.Setting::name).toList();
      int index = names.indexOf(name);
      if (index < 0) {
        @Nullable String closest = Suggestions.closest(name, names);
        throw CommandException.withExitCode(
            ExitCodes.NOT_FOUND,
            "'"
                + name
                + "' is not a setting that the processes share; "
                + (closest == null
                    ? "run 'evenkeel config list'"
                    : "did you mean '" + closest + "'?"));
      }
      return json
          ? showJson(response.elements("settings").get(index))
          : show(List.of(list.settings().get(index)), list.unknown());
    }
  }

  @Command(name = "set", description = "Store a value for all nodes and routers.")
  private static final class Store extends Subcommand {
    @Parameters(index = "0", paramLabel = "NAME", description = "The setting, such as tables-max.")
    private String name = "";

    @Parameters(
        index = "1",
        paramLabel = "VALUE",
        description =
            "The value, written as in the configuration file, or - to read a secret one from standard input.")
    private String value = "";

    Store(CommandContext context) {
      super(context);
    }

    @Override
    protected int run(DynamoClient client)
        throws ClientException, CommandException, InterruptedException {
      return showChange(
          ClusterClient.of(client).read("SetSetting", "Name", name, "Value", value()));
    }

    private String value() throws CommandException {
      try {
        return value.equals("-")
            ? new String(context().in().readAllBytes(), StandardCharsets.UTF_8).strip()
            : value;
      } catch (IOException e) {
        throw CommandException.failure("cannot read the value: " + e.getMessage());
      }
    }
  }

  @Command(
      name = "reset",
      description = "Remove a stored value, so that each process uses its own.")
  private static final class Reset extends Subcommand {
    @Parameters(paramLabel = "NAME", description = "The setting, such as tables-max.")
    private String name = "";

    Reset(CommandContext context) {
      super(context);
    }

    @Override
    protected int run(DynamoClient client) throws ClientException, InterruptedException {
      return showChange(ClusterClient.of(client).read("ResetSetting", "Name", name));
    }
  }
}
