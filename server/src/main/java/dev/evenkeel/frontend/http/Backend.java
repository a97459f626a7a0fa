package dev.evenkeel.frontend.http;

import dev.evenkeel.frontend.api.Dispatcher;
import dev.evenkeel.frontend.auth.Authenticator;
import dev.evenkeel.frontend.auth.Sessions;
import dev.evenkeel.platform.environment.Clock;
import dev.evenkeel.platform.telemetry.Telemetry;
import java.util.concurrent.Executor;
import java.util.function.Consumer;

/// The services that the endpoint delegates to.
///
/// @param sessions the console's sign-in sessions
/// @param state the node's health and status
/// @param eventLoopRegistrar called on each event loop's thread to register it; see
///   `Tasks.registerEventLoop`
public record Backend(
    Dispatcher dispatcher,
    Authenticator authenticator,
    Sessions sessions,
    Telemetry telemetry,
    NodeState state,
    Clock clock,
    Consumer<Executor> eventLoopRegistrar) {}
