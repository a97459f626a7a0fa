/// The command-line interface: server commands (`start`, `keys`, `status`, `health`, `ttl`),
/// cluster administration, `bench`, and commands for tables and items (`put`, `get`, `query`, …).
///
/// ```
/// Main ─▶ RootCommand ─▶ picocli ─┬▶ StartCommand ─▶ SettingsReader ─▶ Settings ─▶ Launcher.start
///                                 ├▶ KeysCommand
///                                 ├▶ StatusCommand, HealthCommand, TtlCommand ─▶ StatusClient
///                                 ├▶ BenchCommand
///                                 └▶ ClientCommand ─▶ DynamoClient ─▶ any DynamoDB endpoint
///                                     ├ PutCommand, GetCommand, DeleteCommand, SqlCommand
///                                     ├ SearchCommand: QueryCommand, ScanCommand
///                                     ├ TablesCommand, CreateCommand, DropCommand
///                                     ├ AdminCommand: PartitionsCommand, SplitCommand
///                                     ├ HotCommand, NodesCommand, JobsCommand
///                                     ├ FleetCommand: MoveCommand, TransferCommand,
///                                     │               DrainCommand, DecommissionCommand
///                                     └ ImportCommand, ExportCommand
/// ```
///
/// **Settings** come from four sources, in order of precedence: a flag, an `EVENKEEL_…` environment
/// variable, a configuration file (`--config`, `EVENKEEL_CONFIG`, or `./evenkeel.properties` if it
/// exists), and the default. A setting has the same name in all of them: `--data-dir`,
/// `EVENKEEL_DATA_DIR`, `data-dir`. Errors name the source of the invalid value, including the line
/// number for a file. [SettingsFile] tolerates common variations in spelling and encoding, and
/// rejects syntax that would silently mean something unintended.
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
///
/// **Shutdown.** SIGINT and SIGTERM run [Shutdown], which lets in-flight requests finish. The
/// process exits with status 0 within five seconds.
///
/// **Running as a child process.** Tests and other programs find the endpoint in the `endpoint`
/// line of the output or in a [ReadyFile]. With `--exit-with-parent`, the node stops when its
/// [Starter] exits.
///
/// This package does not construct nodes. It defines the [Launcher] interface, which the
/// composition root implements. That keeps dependencies pointing downward and lets commands be
/// tested without a server.
@NullMarked
package dev.evenkeel.cli;

import org.jspecify.annotations.NullMarked;
