# Tests for `promtool test rules`: each alert fires for its reason, and none fires in a quiet region.
rule_files:
  - alerts.yml

evaluation_interval: 1m

tests:
  - interval: 1m
    input_series:
      - series: 'up{job="evenkeel", instance="a"}'
        values: '1x60'
      - series: 'evenkeel_request_duration_seconds_count{operation="GetItem", instance="a"}'
        values: '0+6000x60'
      - series: 'evenkeel_request_errors_total{error="ValidationException", operation="GetItem", instance="a"}'
        values: '0+600x60'
      - series: 'evenkeel_replica_lacking{node="1", instance="a"}'
        values: '0x20 2x5 0x35'
      - series: 'evenkeel_replica_stopped{node="1", instance="a"}'
        values: '0x60'
      - series: 'evenkeel_wal_sync_seconds_bucket{le="0.01", instance="a"}'
        values: '0+100x60'
      - series: 'evenkeel_wal_sync_seconds_bucket{le="+Inf", instance="a"}'
        values: '0+100x60'
      - series: 'evenkeel_clock_ahead_seconds{node="1", instance="a"}'
        values: '0.01x60'
      - series: 'evenkeel_index_backlog{instance="a"}'
        values: '0x20 20000x3 0x37'
      - series: 'evenkeel_archive_lag_seconds{instance="a"}'
        values: '5x60'
      - series: 'evenkeel_archive_faults_total{instance="a", kind="gap"}'
        values: '0x60'
      - series: 'evenkeel_scrub_unresolved{instance="a"}'
        values: '0x60'
      - series: 'evenkeel_scrub_findings_total{instance="a", kind="file"}'
        values: '0x60'
      - series: 'evenkeel_scrub_oldest_verification_seconds{instance="a"}'
        values: '160000+60x60'
    alert_rule_test:
      - {eval_time: 30m, alertname: EvenkeelScrubFoundAFault}
      - {eval_time: 30m, alertname: EvenkeelScrubIsLate}
      - {eval_time: 30m, alertname: EvenkeelIsDown}
      - {eval_time: 30m, alertname: EvenkeelFailsRequests}
      - {eval_time: 30m, alertname: EvenkeelStandsStill}
      - {eval_time: 30m, alertname: EvenkeelLacksCopies}
      - {eval_time: 30m, alertname: EvenkeelSyncsSlowly}
      - {eval_time: 30m, alertname: EvenkeelClockIsAhead}
      - {eval_time: 30m, alertname: EvenkeelIndexLags}
      - {eval_time: 30m, alertname: EvenkeelArchiveLags}
      - {eval_time: 30m, alertname: EvenkeelArchiveIsWrong}

  - interval: 1m
    input_series:
      - series: 'evenkeel_task_failing_seconds{instance="b", task="rebalancer"}'
        values: '0+60x30'
      - series: 'up{job="evenkeel", instance="a"}'
        values: '1x10 0x20'
      - series: 'evenkeel_request_duration_seconds_count{operation="PutItem", instance="b"}'
        values: '0+6000x30'
      - series: 'evenkeel_request_errors_total{error="InternalServerError", operation="PutItem", instance="b"}'
        values: '0+60x30'
      - series: 'evenkeel_replica_lacking{node="1", instance="b"}'
        values: '2x30'
      - series: 'evenkeel_replica_stopped{node="1", instance="b"}'
        values: '0x27 3x3'
      - series: 'evenkeel_wal_sync_seconds_bucket{le="0.5", instance="b"}'
        values: '0+10x30'
      - series: 'evenkeel_wal_sync_seconds_bucket{le="1.0", instance="b"}'
        values: '0+100x30'
      - series: 'evenkeel_wal_sync_seconds_bucket{le="+Inf", instance="b"}'
        values: '0+100x30'
      - series: 'evenkeel_clock_ahead_seconds{node="2", instance="b"}'
        values: '90x30'
      - series: 'evenkeel_index_backlog{instance="b"}'
        values: '20000x30'
      - series: 'evenkeel_archive_lag_seconds{instance="b"}'
        values: '600x60'
      - series: 'evenkeel_archive_faults_total{instance="b", kind="gap"}'
        values: '0x20 1x40'
      - series: 'evenkeel_scrub_unresolved{instance="a"}'
        values: '1x60'
      - series: 'evenkeel_scrub_findings_total{instance="b", kind="file"}'
        values: '0x20 1x40'
      - series: 'evenkeel_scrub_oldest_verification_seconds{instance="b"}'
        values: '260000+60x60'
    alert_rule_test:
      - eval_time: 30m
        alertname: EvenkeelScrubFoundAFault
        exp_alerts:
          - exp_labels: {instance: a, severity: page}
          - exp_labels: {instance: b, severity: ticket}
      - eval_time: 30m
        alertname: EvenkeelScrubIsLate
        exp_alerts:
          - exp_labels: {instance: b, severity: ticket}
      - eval_time: 30m
        alertname: EvenkeelIsDown
        exp_alerts:
          - exp_labels: {job: evenkeel, instance: a, severity: ticket}
      - eval_time: 30m
        alertname: EvenkeelFailsRequests
        exp_alerts:
          - exp_labels: {severity: page}
      - eval_time: 30m
        alertname: EvenkeelStandsStill
        exp_alerts:
          - exp_labels: {instance: b, severity: page}
      - eval_time: 30m
        alertname: EvenkeelLacksCopies
        exp_alerts:
          - exp_labels: {severity: ticket}
      - eval_time: 30m
        alertname: EvenkeelSyncsSlowly
        exp_alerts:
          - exp_labels: {instance: b, severity: ticket}
      - eval_time: 30m
        alertname: EvenkeelClockIsAhead
        exp_alerts:
          - exp_labels: {instance: b, node: "2", severity: ticket}
      - eval_time: 30m
        alertname: EvenkeelIndexLags
        exp_alerts:
          - exp_labels: {instance: b, severity: ticket}
      - eval_time: 30m
        alertname: EvenkeelArchiveLags
        exp_alerts:
          - exp_labels: {instance: b, severity: ticket}
      - eval_time: 30m
        alertname: EvenkeelArchiveIsWrong
        exp_alerts:
          - exp_labels: {instance: b, kind: gap, severity: ticket}
      - eval_time: 30m
        alertname: EvenkeelTaskFails
        exp_alerts:
          - exp_labels: {instance: b, task: rebalancer, severity: ticket}

  # Process b has restarted during an archive outage, and a has not.
  - interval: 1m
    input_series:
      - series: 'evenkeel_disaster_loss_seconds{instance="a"}'
        values: '5x10 65+60x20'
      - series: 'evenkeel_disaster_loss_seconds{instance="b"}'
        values: 'Inf+0x30'
      - series: 'evenkeel_backup_age_seconds{instance="a", table="orders"}'
        values: '0+60x1500'
      - series: 'evenkeel_backup_age_seconds{instance="a", table="users"}'
        values: 'Inf+0x1500'
    alert_rule_test:
      - {eval_time: 10m, alertname: EvenkeelDisasterWouldLoseData}
      - eval_time: 30m
        alertname: EvenkeelDisasterWouldLoseData
        exp_alerts:
          - exp_labels: {severity: ticket}
      - eval_time: 25h
        alertname: EvenkeelTableHasNoBackup
        exp_alerts:
          - exp_labels: {table: users, severity: ticket}

  # 1% of the server's writes fail from minute 60 to 90. Retried attempts and one stray canary failure raise nothing.
  - interval: 1m
    input_series:
      - series: 'evenkeel_availability_requests_total{source="server", access="write", instance="a"}'
        values: '0+60000x180'
      - series: 'evenkeel_availability_failures_total{source="server", access="write", instance="a"}'
        values: '0x60 600+600x29 18000x90'
      - series: 'evenkeel_availability_requests_total{source="attempt", access="write", instance="a"}'
        values: '0+60000x180'
      - series: 'evenkeel_availability_failures_total{source="attempt", access="write", instance="a"}'
        values: '0+6000x180'
      - series: 'evenkeel_availability_requests_total{source="canary", access="write", instance="a"}'
        values: '0+10x180'
      - series: 'evenkeel_availability_failures_total{source="canary", access="write", instance="a"}'
        values: '0x20 1x160'
      - series: 'evenkeel_alarms_evaluating{instance="a"}'
        values: '1x100 0x80'
      - series: 'evenkeel_alarm_firing{alarm="DiskFull", subject="node 1", severity="page", instance="a"}'
        values: '_x100 1x80'
    alert_rule_test:
      - {eval_time: 59m, alertname: EvenkeelBurnsBudget}
      - {eval_time: 59m, alertname: EvenkeelBurnsBudgetSlowly}
      - {eval_time: 59m, alertname: EvenkeelAlarmsAreNotEvaluated}
      - {eval_time: 59m, alertname: EvenkeelAlarm}
      - eval_time: 70m
        alertname: EvenkeelBurnsBudget
        exp_alerts: [{exp_labels: {source: server, access: write, severity: page}}]
      - {eval_time: 125m, alertname: EvenkeelBurnsBudget}
      - eval_time: 125m
        alertname: EvenkeelBurnsBudgetSlowly
        exp_alerts: [{exp_labels: {source: server, access: write, severity: ticket}}]
      - eval_time: 125m
        alertname: EvenkeelAlarmsAreNotEvaluated
        exp_alerts: [{exp_labels: {severity: page}}]
      - eval_time: 125m
        alertname: EvenkeelAlarm
        exp_alerts: [{exp_labels: {alarm: DiskFull, subject: node 1, severity: page}}]

  - interval: 1m
    input_series:
      - series: 'evenkeel_starting{instance="a"}'
        values: '1x5 0x5'
    alert_rule_test:
      - eval_time: 3m
        alertname: EvenkeelIsNotStarting
        exp_alerts:
          - exp_labels: {instance: a, severity: page}
      - {eval_time: 8m, alertname: EvenkeelIsNotStarting}
