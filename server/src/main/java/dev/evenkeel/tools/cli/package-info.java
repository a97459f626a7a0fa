/// The command-line interface: server commands (`start`, `keys`, `status`, `health`, `ttl`),
/// cluster administration, `bench`, and commands for tables and items (`put`, `get`, `query`, …).
///
/// ```
/// Main ─▶ RootCommand ─▶ picocli ─┬▶ StartCommand ─▶ SettingsReader ─▶ Settings ─▶ Launcher.start
///                                 ├▶ InitCommand, KeysCommand
///                                 ├▶ StatusCommand, HealthCommand, TtlCommand ─▶ StatusClient
///                                 ├▶ BenchCommand
///                                 └▶ ClientCommand ─▶ DynamoClient ─▶ any DynamoDB endpoint
///                                     ├ PutCommand, GetCommand, DeleteCommand, SqlCommand
///                                     ├ PageCommand: QueryCommand, ScanCommand
///                                     ├ TablesCommand, CreateCommand, DropCommand
///                                     ├ AdminCommand: PartitionsCommand, SplitCommand
///                                     ├ HotCommand, NodesCommand, JobsCommand
///                                     ├ FleetCommand: MoveCommand, TransferCommand,
///                                     │               DrainCommand, DecommissionCommand
///                                     └ ImportCommand, ExportCommand
/// ```
///
/// **Exit status:**
///
/// - 0: success, or graceful shutdown
/// - 1: rejected or failed, with the reason on standard error
/// - 2: invalid command line or setting
/// - 4: item or table not found
/// - 5: server unreachable
/// - 6: some lines of a file were rejected
/// - 70: internal error, with a stack trace
@NullMarked
package dev.evenkeel.tools.cli;

import org.jspecify.annotations.NullMarked;
