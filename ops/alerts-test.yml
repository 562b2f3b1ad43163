# Tests of the alerts that wait for hours or days, or have a rare cause: promtool test rules ops/alerts-test.yml
rule_files: [alerts.yml]
evaluation_interval: 5m
tests:
  - name: lost order numbers ring although no record is lost
    interval: 5m
    input_series:
      - series: 'suanpan_history_lost_records{cluster="main", instance="a"}'
        values: 0 0
      - series: 'suanpan_history_references_lost{cluster="main", instance="a"}'
        values: 0 1
    alert_rule_test:
      - {eval_time: 0m, alertname: SuanpanHistoryDamaged}
      - eval_time: 5m
        alertname: SuanpanHistoryDamaged
        exp_alerts:
          - exp_labels: {cluster: main, instance: a, severity: critical}
            exp_annotations:
              summary: a has lost old records or order numbers
              runbook: docs/operate/monitor.md#suanpanhistorydamaged

  - name: a member falls behind, and has another schedule
    interval: 1m
    input_series:
      - {series: 'suanpan_journal_sequence{cluster="main", instance="a"}', values: 100+100x30}
      - {series: 'suanpan_journal_sequence{cluster="main", instance="b"}', values: 50+100x10 1050x20}
      - {series: 'suanpan_cluster_members{cluster="main", instance="a"}', values: 3x30}
      - {series: 'suanpan_cluster_members{cluster="main", instance="b"}', values: 3x30}
      - {series: 'suanpan_cluster_day_cuts_differ{cluster="main", instance="b"}', values: 1x30}
      - {series: 'suanpan_cluster_standbys_silent{cluster="main", instance="b"}', values: 1x30}
      - {series: 'suanpan_cluster_lost_members_refusing{cluster="main", instance="b"}', values: 0x4 1x26}
    alert_rule_test:
      - {eval_time: 4m, alertname: SuanpanLostSiteMayPay}
      - eval_time: 10m
        alertname: SuanpanLostSiteMayPay
        exp_alerts:
          - exp_labels: {cluster: main, severity: critical}
            exp_annotations:
              summary: The site that main has replaced runs, and refuses the call to stop paying
              runbook: docs/operate/monitor.md#suanpanlostsitemaypay
      - {eval_time: 4m, alertname: SuanpanStandbySilent}
      - eval_time: 10m
        alertname: SuanpanStandbySilent
        exp_alerts:
          - exp_labels: {cluster: main, severity: warning}
            exp_annotations:
              summary: A standby of main does not call its members
              runbook: docs/operate/monitor.md#suanpanstandbysilent
      - {eval_time: 10m, alertname: SuanpanMemberBehind}
      - {eval_time: 10m, alertname: SuanpanDayCutsDiffer}
      - eval_time: 20m
        alertname: SuanpanMemberBehind
        exp_alerts:
          - exp_labels: {cluster: main, instance: b, severity: warning}
            exp_annotations:
              summary: b is more than a minute behind its cluster
              runbook: docs/operate/monitor.md#suanpanmemberbehind
      - eval_time: 20m
        alertname: SuanpanDayCutsDiffer
        exp_alerts:
          - exp_labels: {cluster: main, severity: warning}
            exp_annotations:
              summary: The members of main have different schedules of day-cuts
              runbook: docs/operate/monitor.md#suanpandaycutsdiffer

  - name: the filters of old ids alert while they still fit
    interval: 5m
    input_series:
      - {series: 'suanpan_history_index_needed_bytes{instance="a"}', values: 75+1x20}
      - {series: 'suanpan_history_index_room_bytes{instance="a"}', values: 100x20}
      - {series: 'suanpan_history_index_missing_bytes{instance="a"}', values: 0x20}
      - {series: 'suanpan_history_index_behind_records{instance="a"}', values: 200000000x20}
    alert_rule_test:
      - {eval_time: 30m, alertname: SuanpanIndexLags}
      - eval_time: 70m
        alertname: SuanpanIndexLags
        exp_alerts:
          - exp_labels: {instance: a, severity: warning}
            exp_annotations:
              summary: a has not indexed its old ids, so new orders are slower
              runbook: docs/operate/monitor.md#suanpanindexlags
      - {eval_time: 30m, alertname: SuanpanIndexOutgrowsMemory}
      - eval_time: 70m
        alertname: SuanpanIndexOutgrowsMemory
        exp_alerts:
          - exp_labels: {instance: a, severity: warning}
            exp_annotations:
              summary: a needs more memory for the filters of its old ids
              runbook: docs/operate/monitor.md#suanpanindexoutgrowsmemory

  - name: an archive may lag by its setting and a quarter of an hour, or at will without a bound
    interval: 5m
    input_series:
      - {series: 'suanpan_journal_archive_lag_seconds{instance="a"}', values: 3900+300x4}
      - {series: 'suanpan_journal_archive_after_seconds{instance="a"}', values: 3600x4}
      - {series: 'suanpan_journal_archive_lag_seconds{instance="b"}', values: 90000x4}
      - {series: 'suanpan_journal_archive_after_seconds{instance="b"}', values: 0x4}
    alert_rule_test:
      - {eval_time: 15m, alertname: SuanpanArchiveLags}
      - eval_time: 20m
        alertname: SuanpanArchiveLags
        exp_alerts:
          - exp_labels: {instance: a, severity: warning}
            exp_annotations:
              summary: The archive of a lacks old commands
              runbook: docs/operate/monitor.md#suanpanarchivelags

  - name: a cut log rings for an hour, and restarts ring from the third on
    interval: 5m
    input_series:
      - series: 'suanpan_cluster_log_cut{job="suanpan", instance="a"}'
        values: 0 1x20
      - series: 'process_uptime_seconds{job="suanpan", instance="a"}'
        values: 900 90 80 70+300x18
    alert_rule_test:
      - {eval_time: 0m, alertname: SuanpanLogCut}
      - eval_time: 5m
        alertname: SuanpanLogCut
        exp_alerts:
          - exp_labels: {job: suanpan, instance: a, severity: warning}
            exp_annotations:
              summary: a has started with a log that may lack its end
              runbook: docs/operate/monitor.md#suanpanlogcut
      - {eval_time: 10m, alertname: SuanpanRestarting}
      - eval_time: 15m
        alertname: SuanpanRestarting
        exp_alerts:
          - exp_labels: {job: suanpan, instance: a, severity: critical}
            exp_annotations:
              summary: a starts again and again
              runbook: docs/operate/monitor.md#suanpanrestarting
      - {eval_time: 90m, alertname: SuanpanLogCut}

  - name: a leader that gave way fires for half an hour
    interval: 5m
    input_series:
      - series: 'suanpan_cluster_gave_way_total{job="suanpan", instance="a"}'
        values: 0 0 1x12
    alert_rule_test:
      - {eval_time: 5m, alertname: SuanpanLeaderGaveWay}
      - eval_time: 10m
        alertname: SuanpanLeaderGaveWay
        exp_alerts:
          - exp_labels: {job: suanpan, instance: a, severity: warning}
            exp_annotations:
              summary: a has held up its cluster as the leader, and has given way
              runbook: docs/operate/monitor.md#suanpanleadergaveway
      - {eval_time: 45m, alertname: SuanpanLeaderGaveWay}

  - name: a night that is done each morning is silent
    interval: 5m
    input_series:
      - series: 'suanpan_night_behind_seconds{cluster="main", instance="a", step="settled"}'
        values: 86400x120 0x166 86400x120 0x166
      - series: 'suanpan_night_behind_seconds{cluster="main", instance="a", step="paid_out"}'
        values: 86400x287 172800x287
    alert_rule_test:
      - {eval_time: 9h, alertname: SuanpanNightMissed}
      - {eval_time: 15h, alertname: SuanpanNightMissed}
      - {eval_time: 33h, alertname: SuanpanNightMissed}
      - {eval_time: 47h, alertname: SuanpanNightMissed}

  - name: a night that does not run rings in the afternoon, until it has run
    interval: 5m
    input_series:
      - series: 'suanpan_night_behind_seconds{cluster="main", instance="a", step="reconciled"}'
        values: 86400x200 0x20
    alert_rule_test:
      - {eval_time: 13h, alertname: SuanpanNightMissed}
      - eval_time: 15h
        alertname: SuanpanNightMissed
        exp_alerts:
          - exp_labels: {cluster: main, severity: warning, step: reconciled}
            exp_annotations:
              summary: A closed book date of main is not reconciled
              runbook: docs/operate/monitor.md#suanpannightmissed
      - {eval_time: 17h, alertname: SuanpanNightMissed}

  - name: the bank has a weekend
    interval: 5m
    input_series:
      - series: 'suanpan_night_behind_seconds{cluster="main", instance="a", step="proved"}'
        values: 345600x287 432000x287
    alert_rule_test:
      - {eval_time: 23h, alertname: SuanpanNightMissed}
      - eval_time: 39h
        alertname: SuanpanNightMissed
        exp_alerts:
          - exp_labels: {cluster: main, severity: warning, step: proved}
            exp_annotations:
              summary: A closed book date of main is not proved
              runbook: docs/operate/monitor.md#suanpannightmissed

  - name: a stop rings once for all members
    interval: 5m
    input_series:
      - series: 'suanpan_night_stopped{cluster="main", instance="a", step="settled"}'
        values: 0 0 1x3 0 0
      - series: 'suanpan_night_stopped{cluster="main", instance="b", step="settled"}'
        values: 0 0 1x3 0 0
    alert_rule_test:
      - {eval_time: 5m, alertname: SuanpanNightStopped}
      - eval_time: 20m
        alertname: SuanpanNightStopped
        exp_alerts:
          - exp_labels: {cluster: main, severity: critical, step: settled}
            exp_annotations:
              summary: The end-of-day run of main needs an operator at the step settled
              runbook: docs/operate/monitor.md#suanpannightstopped
      - {eval_time: 35m, alertname: SuanpanNightStopped}

  - name: an undecided break wakes nobody, because its money waits
    interval: 5m
    input_series:
      - series: 'suanpan_night_stopped{cluster="main", instance="a", step="differences"}'
        values: 0 0 1x3 0 0
    alert_rule_test:
      - {eval_time: 20m, alertname: SuanpanNightStopped}
      - eval_time: 20m
        alertname: SuanpanBreakUndecided
        exp_alerts:
          - exp_labels: {cluster: main, severity: warning}
            exp_annotations:
              summary: Money of main waits for the decision on a reconciliation break
              runbook: docs/operate/monitor.md#suanpanbreakundecided
      - {eval_time: 35m, alertname: SuanpanBreakUndecided}

  - name: a break that waits rings after thirty days
    interval: 5m
    input_series:
      - series: 'suanpan_oldest_difference_seconds{cluster="main", instance="a"}'
        values: 2592000x3 2678400x3
    alert_rule_test:
      - {eval_time: 15m, alertname: SuanpanDifferenceOld}
      - eval_time: 30m
        alertname: SuanpanDifferenceOld
        exp_alerts:
          - exp_labels: {cluster: main, severity: warning}
            exp_annotations:
              summary: main has a reconciliation break that is 31 days old
              runbook: docs/operate/monitor.md#suanpandifferenceold

  - name: a scheduled cut that is late rings, but a member that catches up does not
    interval: 5m
    input_series:
      - series: 'suanpan_day_cut_late_seconds{cluster="main", instance="a"}'
        values: 0x3 300+300x3
      - series: 'suanpan_ready{cluster="main", instance="a"}'
        values: 1x7
      - series: 'suanpan_day_cut_late_seconds{cluster="main", instance="b"}'
        values: 90000x7
      - series: 'suanpan_ready{cluster="main", instance="b"}'
        values: 0x7
    alert_rule_test:
      - {eval_time: 15m, alertname: SuanpanDayCutMissed}
      - eval_time: 30m
        alertname: SuanpanDayCutMissed
        exp_alerts:
          - exp_labels: {cluster: main, severity: warning}
            exp_annotations:
              summary: main has missed a day-cut
              runbook: docs/operate/monitor.md#suanpandaycutmissed

  - name: a feed rings on the follower that is behind, and not on the one that is scraped earlier
    interval: 1m
    input_series:
      - {series: 'suanpan_journal_sequence{cluster="main", instance="a"}', values: 1000+100x20}
      - {series: 'suanpan_journal_sequence{cluster="main", instance="b"}', values: 950+100x20}
      - {series: 'suanpan_journal_sequence{cluster="main", instance="c"}', values: 800+100x20}
      - {series: 'suanpan_feed_lag_seconds{cluster="main", instance="b", feed="f"}', values: 1x20}
      - {series: 'suanpan_feed_lag_seconds{cluster="main", instance="c", feed="f"}', values: 1x20}
    alert_rule_test:
      - eval_time: 15m
        alertname: SuanpanFeedBehind
        exp_alerts:
          - exp_labels: {cluster: main, instance: c, feed: f, severity: warning}
            exp_annotations:
              summary: The feed f on c is more than a minute behind
              runbook: docs/operate/monitor.md#suanpanfeedbehind

  - name: a start that hangs wakes somebody, unless another member serves
    interval: 5m
    input_series:
      - {series: 'suanpan_ready{cluster="main", instance="a"}', values: 0x3}
      - {series: 'suanpan_ready{cluster="main", instance="standby"}', values: 1x3}
      - {series: 'suanpan_standby_live{cluster="main", instance="standby"}', values: 1x3}
      - {series: 'suanpan_ready{cluster="other", instance="b"}', values: 0x3}
      - {series: 'suanpan_ready{cluster="other", instance="c"}', values: 1x3}
    alert_rule_test:
      - eval_time: 10m
        alertname: SuanpanNoneReady
        exp_alerts:
          - exp_labels: {cluster: main, severity: critical}
            exp_annotations:
              summary: No node of main is ready for payments
              runbook: docs/operate/monitor.md#suanpannoneready

  - name: exports are due from the first one on
    interval: 5m
    input_series:
      - {series: 'suanpan_task_last_success_timestamp_seconds{cluster="main", task="export"}', values: 1x340}
      - {series: 'suanpan_task_last_success_timestamp_seconds{cluster="other", task="export"}', values: 0x340}
    alert_rule_test:
      - eval_time: 28h
        alertname: SuanpanTaskOverdue
        exp_alerts:
          - exp_labels: {cluster: main, task: export, severity: warning}
            exp_annotations:
              summary: main has had no export for more than a day
              runbook: docs/operate/monitor.md#suanpantaskoverdue
