package dev.evenkeel.tools.cli.admin;

import dev.evenkeel.config.CommandException;
import dev.evenkeel.config.MonitoringSettings;
import dev.evenkeel.config.SettingValue;
import dev.evenkeel.data.monitoring.AlarmReceiver;
import dev.evenkeel.tools.push.Alertmanager;
import dev.evenkeel.tools.push.Webhook;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;

/// The options of commands that send an alarm from this machine.
final class ReceiverOptions {
  @Option(
      names = "--alarm-webhook",
      paramLabel = "URL",
      description = "Post the alarm from this machine to this URL.")
  private @Nullable String webhook;

  @Option(
      names = "--alertmanager",
      paramLabel = "URL",
      split = ",",
      description = "Send the alarm from this machine to these Alertmanager instances.")
  private List<String> alertmanagers = new ArrayList<>();

  /// For a process that keeps running: rejects credentials in flags, and defaults to the variables
  /// of the server's settings.
  void takeSecretsFrom(Map<String, String> variables) throws CommandException {
    MonitoringSettings.ALARM_WEBHOOK.requireNoSecretIn(String.valueOf(webhook));
    MonitoringSettings.ALERTMANAGER.requireNoSecretIn(String.join(",", alertmanagers));
    String url = variables.getOrDefault(MonitoringSettings.ALARM_WEBHOOK.variable(), "");
    if (webhook == null && !url.isEmpty()) {
      webhook = url;
    }
    String urls = variables.getOrDefault(MonitoringSettings.ALERTMANAGER.variable(), "");
    if (alertmanagers.isEmpty() && !urls.isEmpty()) {
      alertmanagers = List.of(urls.split(",", -1));
    }
  }

  @Nullable AlarmReceiver webhook(String region) throws CommandException {
    return webhook == null
        ? null
        : new Webhook(new SettingValue("--alarm-webhook", webhook).url(), region);
  }

  List<AlarmReceiver> alertmanagers(String region) throws CommandException {
    List<AlarmReceiver> all = new ArrayList<>();
    for (String url : alertmanagers) {
      all.add(new Alertmanager(new SettingValue("--alertmanager", url).url(), region));
    }
    return all;
  }
}
