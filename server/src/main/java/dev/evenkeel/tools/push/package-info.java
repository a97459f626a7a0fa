/// Pushes alarms and metrics to other systems over HTTP: a [Webhook], [Alertmanager] and an
/// OpenTelemetry collector ([OtlpExporter]). Each call makes one attempt; the caller retries.
@NullMarked
package dev.evenkeel.tools.push;

import org.jspecify.annotations.NullMarked;
