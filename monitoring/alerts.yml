# Prometheus rules for one Evenkeel cluster, scraped by a job named `evenkeel`. See docs/operate/monitoring.md.
#
# The cluster raises and delivers its own alarms. These rules report only what those alarms cannot, so that one incident
# is one page. A page needs attention now, and a ticket can wait. `runbook` is a section of the manual.
groups:
  - name: evenkeel-pages
    rules:
      # A zone's failure takes several processes down, so they share one alert. A rolling restart always has some
      # process down, so the five minutes apply to each process and not to the count. Two other pages replace this one:
      # the cluster's RegionUnavailable, and the next rule.
      - alert: EvenkeelIsDown
        expr: |
          count(up{job="evenkeel"} == 0 and max_over_time(up{job="evenkeel"}[5m]) == 0 and up{job="evenkeel"} offset 5m)
            and on () max_over_time(evenkeel_alarms_evaluating[2m]) == 1
            unless on () max_over_time(evenkeel_alarm_firing{alarm="RegionUnavailable"}[5m])
        labels: {severity: page}
        annotations:
          summary: >-
            {{ $value }} {{ if eq $value 1.0 }}process has{{ else }}processes have{{ end }} been down for five minutes.
            Down now:{{ range query "up{job='evenkeel'} == 0" | sortByLabel "instance" }} {{ .Labels.instance }}{{ end }}
          runbook: docs/operate/monitoring.md#evenkeelisdown

      # No process evaluates alarms while a whole cluster starts, so a starting process postpones this page. The limit of
      # 15 minutes also covers a process that crashes during every start.
      - alert: EvenkeelAlarmsAreNotEvaluated
        expr: |
          (absent(evenkeel_alarms_evaluating == 1) unless on () evenkeel_starting == 1)
            or absent(max_over_time(evenkeel_alarms_evaluating[15m]) == 1)
        for: 2m
        labels: {severity: page}
        annotations:
          summary: No process raises the cluster's alarms. All storage nodes are down, cannot start or cannot be scraped.
          runbook: docs/operate/monitoring.md#evenkeelalarmsarenotevaluated

      # Without a working receiver, the cluster's alarms would reach nobody. They then share one alert per severity.
      - alert: EvenkeelAlarm
        expr: |
          count by (severity) (
            evenkeel_alarm_firing and on (instance) (
              evenkeel_alarm_receivers == 0
                or evenkeel_alarm_receivers <= on (instance)
                  count by (instance) (evenkeel_task_failing_seconds{task=~"alarm-(webhook|alertmanager.*)"} > 60)
            )
          )
        labels: {severity: '{{ $labels.severity }}'}
        annotations:
          summary: >-
            The cluster cannot deliver these alarms:
            {{- range printf "count by (alarm) (evenkeel_alarm_firing{severity='%s'})" $labels.severity | query | sortByLabel "alarm" }}
            {{ .Labels.alarm }}{{ end }}
          runbook: docs/operate/monitoring.md#evenkeelalarm

  - name: evenkeel-tickets
    rules:
      - alert: EvenkeelIsNotStarting
        expr: evenkeel_starting == 1
        for: 15m
        labels: {severity: ticket}
        annotations:
          summary: '{{ $labels.instance }} has been starting for 15 minutes, and serves no requests.'
          runbook: docs/operate/monitoring.md#evenkeelisnotstarting

      - alert: EvenkeelSyncsSlowly
        expr: histogram_quantile(0.99, sum by (instance, le) (rate(evenkeel_wal_sync_seconds_bucket[5m]))) > 0.5
        for: 10m
        labels: {severity: ticket}
        annotations:
          summary: For 10 minutes, over 1% of the log syncs on {{ $labels.instance }} have taken more than 500 ms.
          runbook: docs/operate/monitoring.md#evenkeelsyncsslowly

      # An archive outage raises the cluster's ArchiveProblem first. This rule covers the other causes.
      - alert: EvenkeelDisasterWouldLoseData
        expr: min(evenkeel_disaster_loss_seconds) > 300 unless on () evenkeel_alarm_firing{alarm="ArchiveProblem"}
        for: 10m
        labels: {severity: ticket}
        annotations:
          summary: If all nodes were lost now, a restore would miss over five minutes of writes, or whole tables.
          runbook: docs/operate/monitoring.md#evenkeeldisasterwouldlosedata

      # The cluster's ScrubFinding pages for a fault until it is repaired.
      - alert: EvenkeelScrubFoundAFault
        expr: sum(increase(evenkeel_scrub_findings_total[1d])) > 0 unless on () evenkeel_scrub_unresolved > 0
        for: 5m
        labels: {severity: ticket}
        annotations:
          summary: Scrub has found wrong data in the last day. The data has been repaired, but the cause may remain.
          runbook: docs/operate/monitoring.md#evenkeelscrubfoundafault

      - alert: EvenkeelScrubIsLate
        expr: max(evenkeel_scrub_oldest_verification_seconds) > 3 * 86400
        labels: {severity: ticket}
        annotations:
          summary: Scrub has not verified some data for over three days.
          runbook: docs/operate/monitoring.md#evenkeelscrubislate

      - alert: EvenkeelIndexLags
        expr: max(evenkeel_index_backlog) > 10000
        for: 10m
        labels: {severity: ticket}
        annotations:
          summary: For 10 minutes, a global secondary index has lagged by more than 10,000 changes.
          runbook: docs/operate/monitoring.md#evenkeelindexlags
