# Tests for `promtool test rules`. Each case is one incident. Its query of ALERTS lists everything that fires, so a second
# alert for the same incident fails the test.
rule_files:
  - alerts.yml

evaluation_interval: 1m

tests:
  - name: a healthy cluster with short lapses raises nothing
    interval: 1m
    input_series:
      - &a-is-up {series: 'up{job="evenkeel", instance="a"}', values: 1x60}
      - &a-evaluates {series: 'evenkeel_alarms_evaluating{instance="a"}', values: 1x60}
      - &a-has-a-receiver {series: 'evenkeel_alarm_receivers{instance="a"}', values: 1x60}
      - {series: 'evenkeel_wal_sync_seconds_bucket{le="0.01", instance="a"}', values: 0+100x60}
      - {series: 'evenkeel_wal_sync_seconds_bucket{le="+Inf", instance="a"}', values: 0+100x60}
      - {series: 'evenkeel_index_backlog{instance="a"}', values: 0x20 20000x3 0x37}
      - {series: 'evenkeel_disaster_loss_seconds{instance="a"}', values: 5x60}
      - {series: 'evenkeel_disaster_loss_seconds{instance="b"}', values: Inf+0x60}
      - {series: 'evenkeel_scrub_findings_total{instance="a", kind="file"}', values: 0x60}
      - {series: 'evenkeel_scrub_oldest_verification_seconds{instance="a"}', values: 160000+60x60}
    promql_expr_test:
      - &nothing-has-fired
        expr: &fired count by (alertname, severity) (count_over_time(ALERTS{alertstate="firing"}[1h]))
        eval_time: 1h

  - name: a dead node pages
    interval: 1m
    input_series:
      - *a-is-up
      - *a-evaluates
      - *a-has-a-receiver
      - {series: 'up{job="evenkeel", instance="b"}', values: 1x9 0x50}
      - {series: 'evenkeel_alarm_firing{alarm="UnderReplicated", severity="ticket", instance="a"}', values: _x20 1x40}
    alert_rule_test:
      - {eval_time: 13m, alertname: EvenkeelIsDown}
      - eval_time: 15m
        alertname: EvenkeelIsDown
        exp_alerts:
          - exp_labels: {severity: page}
            exp_annotations:
              summary: '1 process has been down for five minutes. Down now: b'
              runbook: docs/operate/monitoring.md#evenkeelisdown
    promql_expr_test:
      - &one-page-for-down
        expr: *fired
        eval_time: 1h
        exp_samples: [{labels: '{alertname="EvenkeelIsDown", severity="page"}', value: 1}]

  - name: a dead zone pages once
    interval: 1m
    input_series:
      - *a-is-up
      - *a-evaluates
      - {series: 'up{job="evenkeel", instance="b"}', values: 1x9 0x50}
      - {series: 'up{job="evenkeel", instance="c"}', values: 1x10 0x49}
    alert_rule_test:
      - eval_time: 20m
        alertname: EvenkeelIsDown
        exp_alerts:
          - exp_labels: {severity: page}
            exp_annotations:
              summary: '2 processes have been down for five minutes. Down now: b c'
              runbook: docs/operate/monitoring.md#evenkeelisdown
    promql_expr_test: [*one-page-for-down]

  - name: a rolling restart and a new target raise nothing
    interval: 1m
    input_series:
      - *a-is-up
      - *a-evaluates
      - {series: 'up{job="evenkeel", instance="b"}', values: 1x9 0x2 1x47}
      - {series: 'up{job="evenkeel", instance="c"}', values: 1x12 0x2 1x44}
      - {series: 'up{job="evenkeel", instance="d"}', values: 1x15 0x2 1x41}
      - {series: 'up{job="evenkeel", instance="e"}', values: _x30 0x2 1x27}
    promql_expr_test: [*nothing-has-fired]

  - name: the loss of a quorum is left to the cluster's own page
    interval: 1m
    input_series:
      - *a-is-up
      - *a-evaluates
      - *a-has-a-receiver
      - {series: 'up{job="evenkeel", instance="b"}', values: 1x9 0x50}
      - {series: 'up{job="evenkeel", instance="c"}', values: 1x9 0x50}
      - {series: 'evenkeel_alarm_firing{alarm="RegionUnavailable", severity="page", instance="a"}', values: _x11 1x49}
    promql_expr_test: [*nothing-has-fired]

  - name: the loss of all storage nodes pages once, although a router survives
    interval: 1m
    input_series:
      - {series: 'up{job="evenkeel", instance="a"}', values: 1x9 0x50}
      - {series: 'up{job="evenkeel", instance="b"}', values: 1x9 0x50}
      - {series: 'evenkeel_alarms_evaluating{instance="a"}', values: 1x9 stale}
      - {series: 'up{job="evenkeel", instance="router"}', values: 1x60}
      - {series: 'evenkeel_alarms_evaluating{instance="router"}', values: 0x60}
    alert_rule_test:
      - eval_time: 12m
        alertname: EvenkeelAlarmsAreNotEvaluated
        exp_alerts:
          - exp_labels: {severity: page}
            exp_annotations:
              summary: No process raises the cluster's alarms. All storage nodes are down, cannot start or cannot be scraped.
              runbook: docs/operate/monitoring.md#evenkeelalarmsarenotevaluated
    promql_expr_test:
      - &one-page-for-silence
        expr: *fired
        eval_time: 1h
        exp_samples: [{labels: '{alertname="EvenkeelAlarmsAreNotEvaluated", severity="page"}', value: 1}]

  - name: a start of ten minutes raises nothing, even if no other process runs
    interval: 1m
    input_series:
      - {series: 'up{job="evenkeel", instance="a"}', values: 1x9 0 1x49}
      - {series: 'evenkeel_starting{instance="a"}', values: 0x9 stale 1x9 0x39}
      - {series: 'evenkeel_alarms_evaluating{instance="a"}', values: 1x9 stale _x10 1x39}
    promql_expr_test: [*nothing-has-fired]

  - name: a single process that crashes during every start pages
    interval: 1m
    input_series:
      - {series: 'up{job="evenkeel", instance="a"}', values: 1x9 0 1x8 0 1x8 0 1x8 0 1x8 0 1x9}
      - {series: 'evenkeel_starting{instance="a"}', values: 0x9 stale 1x8 stale 1x8 stale 1x8 stale 1x8 stale 1x9}
      - {series: 'evenkeel_alarms_evaluating{instance="a"}', values: 1x9 stale}
    promql_expr_test: [*one-page-for-silence]

  - name: a node that does not finish its start is a ticket
    interval: 1m
    input_series:
      - *a-evaluates
      - {series: 'evenkeel_starting{instance="b"}', values: 1x60}
    alert_rule_test:
      - eval_time: 20m
        alertname: EvenkeelIsNotStarting
        exp_alerts:
          - exp_labels: {instance: b, severity: ticket}
            exp_annotations:
              summary: b has been starting for 15 minutes, and serves no requests.
              runbook: docs/operate/monitoring.md#evenkeelisnotstarting
    promql_expr_test:
      - expr: *fired
        eval_time: 1h
        exp_samples: [{labels: '{alertname="EvenkeelIsNotStarting", severity="ticket"}', value: 1}]

  - name: a burning budget is left to the cluster's own page while one receiver works
    interval: 1m
    input_series:
      - *a-evaluates
      - {series: 'evenkeel_alarm_receivers{instance="a"}', values: 2x60}
      - &a-receiver-fails {series: 'evenkeel_task_failing_seconds{task="alarm-alertmanager-1", instance="a"}', values: 0x9 0+60x50}
      - &region-burns {series: 'evenkeel_alarm_firing{alarm="ErrorBudgetBurn", subject="region", severity="page", instance="a"}', values: _x10 1x50}
      - &table-burns {series: 'evenkeel_alarm_firing{alarm="ErrorBudgetBurn", subject="orders", severity="page", instance="a"}', values: _x10 1x50}
      - &canary-fails {series: 'evenkeel_alarm_firing{alarm="CanaryFailing", subject="b", severity="page", instance="a"}', values: _x11 1x49}
    promql_expr_test: [*nothing-has-fired]

  - name: a burning budget pages once if the only receiver fails
    interval: 1m
    input_series: [*a-evaluates, *a-has-a-receiver, *a-receiver-fails, *region-burns, *table-burns, *canary-fails]
    promql_expr_test:
      - expr: *fired
        eval_time: 1h
        exp_samples: [{labels: '{alertname="EvenkeelAlarm", severity="page"}', value: 1}]

  - name: without a receiver, a burning budget pages once, and a ticket stays a ticket
    interval: 1m
    input_series:
      - *a-evaluates
      - {series: 'evenkeel_alarm_receivers{instance="a"}', values: 0x60}
      - *region-burns
      - *table-burns
      - *canary-fails
      - {series: 'evenkeel_alarm_firing{alarm="ClockSkew", subject="node 2", severity="ticket", instance="a"}', values: _x20 1x40}
    alert_rule_test:
      - {eval_time: 9m, alertname: EvenkeelAlarm}
      - eval_time: 30m
        alertname: EvenkeelAlarm
        exp_alerts:
          - exp_labels: {severity: page}
            exp_annotations:
              summary: 'The cluster cannot deliver these alarms: CanaryFailing ErrorBudgetBurn'
              runbook: docs/operate/monitoring.md#evenkeelalarm
          - exp_labels: {severity: ticket}
            exp_annotations:
              summary: 'The cluster cannot deliver these alarms: ClockSkew'
              runbook: docs/operate/monitoring.md#evenkeelalarm

  - name: an archive outage and an open finding are left to the cluster's own alarms
    interval: 1m
    input_series:
      - *a-evaluates
      - *a-has-a-receiver
      - {series: 'evenkeel_disaster_loss_seconds{instance="a"}', values: 5x9 65+60x50}
      - {series: 'evenkeel_alarm_firing{alarm="ArchiveProblem", severity="page", instance="a"}', values: _x16 1x44}
      - {series: 'evenkeel_scrub_findings_total{instance="a", kind="file"}', values: 0x9 1x50}
      - {series: 'evenkeel_scrub_unresolved{instance="a"}', values: 0x10 1x49}
    promql_expr_test: [*nothing-has-fired]

  - name: each ticket fires once for its reason
    interval: 1m
    input_series:
      - *a-evaluates
      - {series: 'evenkeel_wal_sync_seconds_bucket{le="0.5", instance="b"}', values: 0+10x30}
      - {series: 'evenkeel_wal_sync_seconds_bucket{le="1.0", instance="b"}', values: 0+100x30}
      - {series: 'evenkeel_wal_sync_seconds_bucket{le="+Inf", instance="b"}', values: 0+100x30}
      - {series: 'evenkeel_disaster_loss_seconds{instance="a"}', values: Inf+0x30}
      - {series: 'evenkeel_disaster_loss_seconds{instance="b"}', values: Inf+0x30}
      - {series: 'evenkeel_scrub_findings_total{instance="b", kind="file"}', values: 0x20 1x10}
      - {series: 'evenkeel_scrub_unresolved{instance="a"}', values: 0x30}
      - {series: 'evenkeel_scrub_oldest_verification_seconds{instance="a"}', values: 260000+60x30}
      - {series: 'evenkeel_scrub_oldest_verification_seconds{instance="b"}', values: 260000+60x30}
      - {series: 'evenkeel_index_backlog{instance="a"}', values: 20000x30}
      - {series: 'evenkeel_index_backlog{instance="b"}', values: 20000x30}
    alert_rule_test:
      - eval_time: 30m
        alertname: EvenkeelSyncsSlowly
        exp_alerts:
          - exp_labels: {instance: b, severity: ticket}
            exp_annotations:
              summary: For 10 minutes, over 1% of the log syncs on b have taken more than 500 ms.
              runbook: docs/operate/monitoring.md#evenkeelsyncsslowly
      - eval_time: 30m
        alertname: EvenkeelDisasterWouldLoseData
        exp_alerts:
          - exp_labels: {severity: ticket}
            exp_annotations:
              summary: If all nodes were lost now, a restore would miss over five minutes of writes, or whole tables.
              runbook: docs/operate/monitoring.md#evenkeeldisasterwouldlosedata
      - eval_time: 30m
        alertname: EvenkeelScrubFoundAFault
        exp_alerts:
          - exp_labels: {severity: ticket}
            exp_annotations:
              summary: Scrub has found wrong data in the last day. The data has been repaired, but the cause may remain.
              runbook: docs/operate/monitoring.md#evenkeelscrubfoundafault
      - eval_time: 30m
        alertname: EvenkeelScrubIsLate
        exp_alerts:
          - exp_labels: {severity: ticket}
            exp_annotations:
              summary: Scrub has not verified some data for over three days.
              runbook: docs/operate/monitoring.md#evenkeelscrubislate
      - eval_time: 30m
        alertname: EvenkeelIndexLags
        exp_alerts:
          - exp_labels: {severity: ticket}
            exp_annotations:
              summary: For 10 minutes, a global secondary index has lagged by more than 10,000 changes.
              runbook: docs/operate/monitoring.md#evenkeelindexlags
