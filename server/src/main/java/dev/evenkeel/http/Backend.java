package dev.evenkeel.http;

import dev.evenkeel.api.Dispatcher;
import dev.evenkeel.auth.Authenticator;
import dev.evenkeel.auth.Sessions;
import dev.evenkeel.environment.Clock;
import dev.evenkeel.telemetry.Telemetry;
import java.util.concurrent.Executor;
import java.util.function.Consumer;

/// The services that the endpoint delegates to.
///
/// @param sessions the console's sign-in sessions
/// @param state the node's health and status
/// @param turns called on each event loop's thread to register it; see `Tasks.registerEventLoop`
public record Backend(
    Dispatcher dispatcher,
    Authenticator authenticator,
    Sessions sessions,
    Telemetry telemetry,
    NodeState state,
    Clock clock,
    Consumer<Executor> turns) {}
