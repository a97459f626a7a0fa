package dev.evenkeel.cluster.message;

import dev.evenkeel.data.codec.WireReader;
import dev.evenkeel.data.codec.WireWriter;
import dev.evenkeel.data.monitoring.ActivityCodec;
import dev.evenkeel.data.monitoring.MonitoringCodec;
import dev.evenkeel.data.monitoring.TestDelivery;
import dev.evenkeel.engine.rpc.MessageInput;
import dev.evenkeel.engine.rpc.MessageOutput;
import java.io.IOException;
import java.time.Duration;

/// Encodes the [AvailabilityMessage] family. [MonitoringCodec] describes the bodies.
final class AvailabilityMessageCodec {
  static final int REPORT_COUNTS = 58;
  static final int RECEIVED = 59;
  static final int GET_VIEW = 60;
  static final int CURRENT_VIEW = 61;
  static final int SHARE_ALARMS = 62;
  static final int AVOID_LEADERSHIP = 63;
  static final int GET_ACTIVITY = 64;
  static final int RECENT_ACTIVITY = 65;
  static final int SEND_TEST_ALARM = 80;
  static final int TEST_ALARM_SENT = 81;
  static final int SET_LOG_LEVEL = 78;
  static final int CURRENT_LOG_LEVEL = 79;

  private AvailabilityMessageCodec() {}

  static void encode(AvailabilityMessage message, MessageOutput out) {
    WireWriter body = MonitoringCodec.writer();
    int kind =
        switch (message) {
          case AvailabilityMessage.ReportCounts(var report) -> {
            MonitoringCodec.write(report, body);
            yield REPORT_COUNTS;
          }
          case AvailabilityMessage.Received(var ids) -> {
            MonitoringCodec.writeAll(ids, body, (id, to) -> to.int64(id));
            yield RECEIVED;
          }
          case AvailabilityMessage.GetView(var tables) -> {
            MonitoringCodec.writeAll(tables, body, (table, to) -> to.text(table));
            yield GET_VIEW;
          }
          case AvailabilityMessage.CurrentView(var view) -> {
            MonitoringCodec.write(view, body);
            yield CURRENT_VIEW;
          }
          case AvailabilityMessage.ShareAlarms(var alarms, boolean isEvaluating) -> {
            MonitoringCodec.write(alarms, body);
            body.bool(isEvaluating);
            yield SHARE_ALARMS;
          }
          case AvailabilityMessage.AvoidLeadership(var duration) -> {
            body.int64(duration.toMillis());
            yield AVOID_LEADERSHIP;
          }
          case AvailabilityMessage.GetActivity(long resource, long fromMillis) -> {
            body.int64(resource).int64(fromMillis);
            yield GET_ACTIVITY;
          }
          case AvailabilityMessage.RecentActivity(var view) -> {
            ActivityCodec.write(view, body);
            yield RECENT_ACTIVITY;
          }
          case AvailabilityMessage.SetLogLevel(var level) -> {
            body.text(level);
            yield SET_LOG_LEVEL;
          }
          case AvailabilityMessage.CurrentLogLevel(int node, var level) -> {
            body.int64(node).text(level);
            yield CURRENT_LOG_LEVEL;
          }
          case AvailabilityMessage.SendTestAlarm() -> SEND_TEST_ALARM;
          case AvailabilityMessage.TestAlarmSent(int node, var deliveries) -> {
            body.int64(node);
            MonitoringCodec.writeAll(
                deliveries, body, (each, to) -> to.text(each.receiver()).text(each.error()));
            yield TEST_ALARM_SENT;
          }
        };
    MessageFields.kind(kind, body.finish(), out);
  }

  static AvailabilityMessage decode(int kind, MessageInput message) throws IOException {
    WireReader in = new WireReader(MessageFields.of(message).body);
    return switch (kind) {
      case REPORT_COUNTS -> new AvailabilityMessage.ReportCounts(MonitoringCodec.report(in));
      case RECEIVED ->
          new AvailabilityMessage.Received(MonitoringCodec.readAll(in, WireReader::int64));
      case GET_VIEW ->
          new AvailabilityMessage.GetView(MonitoringCodec.readAll(in, WireReader::text));
      case CURRENT_VIEW -> new AvailabilityMessage.CurrentView(MonitoringCodec.view(in));
      case SHARE_ALARMS ->
          new AvailabilityMessage.ShareAlarms(MonitoringCodec.alarms(in), in.bool());
      case AVOID_LEADERSHIP ->
          new AvailabilityMessage.AvoidLeadership(Duration.ofMillis(in.int64()));
      case GET_ACTIVITY -> new AvailabilityMessage.GetActivity(in.int64(), in.int64());
      case RECENT_ACTIVITY -> new AvailabilityMessage.RecentActivity(ActivityCodec.view(in));
      case SET_LOG_LEVEL -> new AvailabilityMessage.SetLogLevel(in.text());
      case CURRENT_LOG_LEVEL ->
          new AvailabilityMessage.CurrentLogLevel((int) in.int64(), in.text());
      case SEND_TEST_ALARM -> new AvailabilityMessage.SendTestAlarm();
      case TEST_ALARM_SENT ->
          new AvailabilityMessage.TestAlarmSent(
              (int) in.int64(),
              MonitoringCodec.readAll(in, from -> new TestDelivery(from.text(), from.text())));
      default -> throw MessageFields.unknownKind(kind);
    };
  }
}
