# Alerts for Prometheus. They expect the job "suanpan", and the label "cluster" on each target: see prometheus.yml.
# Severity: critical = wake somebody; warning = act today; info = for the record.
groups:
  - name: suanpan
    rules:
      - alert: SuanpanDown
        expr: up{job="suanpan"} == 0
        for: 1m
        labels: {severity: critical}
        annotations:
          summary: "{{ $labels.instance }} does not answer"
          runbook: docs/operate/monitor.md#suanpandown

      - alert: SuanpanNotReady
        expr: suanpan_ready == 0 unless suanpan_standby_live
        for: 5m
        labels: {severity: warning}
        annotations:
          summary: "{{ $labels.instance }} is not ready"
          runbook: docs/operate/monitor.md#suanpannotready

      - alert: SuanpanNoneReady
        expr: max by (cluster) (suanpan_ready unless suanpan_standby_live) == 0
        for: 5m
        labels: {severity: critical}
        annotations:
          summary: "No node of {{ $labels.cluster }} is ready for payments"
          runbook: docs/operate/monitor.md#suanpannoneready

      - alert: SuanpanRestarting
        expr: resets(process_uptime_seconds{job="suanpan"}[30m]) > 2
        labels: {severity: critical}
        annotations:
          summary: "{{ $labels.instance }} starts again and again"
          runbook: docs/operate/monitor.md#suanpanrestarting

      - alert: SuanpanLogCut
        expr: suanpan_cluster_log_cut == 1 and process_uptime_seconds < 3600
        labels: {severity: warning}
        annotations:
          summary: "{{ $labels.instance }} has started with a log that may lack its end"
          runbook: docs/operate/monitor.md#suanpanlogcut

      - alert: SuanpanNoLeader
        expr: max by (cluster) (suanpan_role{role="leader"} and on (instance) suanpan_cluster_members) == 0
        for: 1m
        labels: {severity: critical}
        annotations:
          summary: "{{ $labels.cluster }} has no leader and takes no payments"
          runbook: docs/operate/monitor.md#suanpannoleader

      - alert: SuanpanLeaderChanged
        expr: max by (cluster) (changes((suanpan_cluster_term >= 0)[10m:])) > 0
        labels: {severity: info}
        annotations:
          summary: "{{ $labels.cluster }} has elected a leader"
          runbook: docs/operate/monitor.md#suanpanleaderchanged

      - alert: SuanpanLeaderGaveWay
        expr: increase(suanpan_cluster_gave_way_total[30m]) > 0
        labels: {severity: warning}
        annotations:
          summary: "{{ $labels.instance }} has held up its cluster as the leader, and has given way"
          runbook: docs/operate/monitor.md#suanpanleadergaveway

      - alert: SuanpanMemberBehind
        expr: |
          (suanpan_journal_sequence >= 0 and on (cluster, instance) suanpan_cluster_members)
            < on (cluster) group_left max by (cluster) (suanpan_journal_sequence offset 1m)
        for: 2m
        labels: {severity: warning}
        annotations:
          summary: "{{ $labels.instance }} is more than a minute behind its cluster"
          runbook: docs/operate/monitor.md#suanpanmemberbehind

      - alert: SuanpanStandbyBehind
        expr: suanpan_standby_live == 0 or suanpan_standby_lag_bytes > 64 * 2^20
        for: 5m
        labels: {severity: warning}
        annotations:
          summary: "{{ $labels.instance }} does not follow its cluster"
          runbook: docs/operate/monitor.md#suanpanstandbybehind

      - alert: SuanpanStandbySilent
        expr: max by (cluster) (suanpan_cluster_standbys_silent) > 0
        for: 5m
        labels: {severity: warning}
        annotations:
          summary: "A standby of {{ $labels.cluster }} does not call its members"
          runbook: docs/operate/monitor.md#suanpanstandbysilent

      - alert: SuanpanLostSiteMayPay
        expr: max by (cluster) (suanpan_cluster_lost_members_refusing) > 0
        for: 1m
        labels: {severity: critical}
        annotations:
          summary: "The site that {{ $labels.cluster }} has replaced runs, and refuses the call to stop paying"
          runbook: docs/operate/monitor.md#suanpanlostsitemaypay

      - alert: SuanpanFeedBehind
        # The second part: the feed has all that its node has, but the node lacks what another had a minute ago.
        expr: |
          suanpan_feed_lag_seconds > 60 or (suanpan_feed_lag_seconds and on (cluster, instance)
            (suanpan_journal_sequence < on (cluster) group_left max by (cluster) (suanpan_journal_sequence offset 1m)))
        for: 5m
        labels: {severity: warning}
        annotations:
          summary: "The feed {{ $labels.feed }} on {{ $labels.instance }} is more than a minute behind"
          runbook: docs/operate/monitor.md#suanpanfeedbehind

      - alert: SuanpanFeedRefused
        expr: suanpan_feed_refused_events > 0
        for: 2m
        labels: {severity: critical}
        annotations:
          summary: "The webhook of the feed {{ $labels.feed }} on {{ $labels.instance }} has refused an event"
          runbook: docs/operate/monitor.md#suanpanfeedrefused

      - alert: SuanpanFeedJournalMissing
        expr: suanpan_feed_journal_missing == 1
        labels: {severity: critical}
        annotations:
          summary: "{{ $labels.instance }} lacks commands that the feed {{ $labels.feed }} needs"
          runbook: docs/operate/monitor.md#suanpanfeedjournalmissing

      - alert: SuanpanBooksWrong
        expr: suanpan_books_balanced == 0 or suanpan_task_failed{task="audit"} == 1
        labels: {severity: critical}
        annotations:
          summary: "The books of {{ $labels.instance }} have failed a check"
          runbook: docs/operate/monitor.md#suanpanbookswrong

      - alert: SuanpanHistoryDamaged
        expr: suanpan_history_lost_records > 0 or suanpan_history_references_lost == 1
        labels: {severity: critical}
        annotations:
          summary: "{{ $labels.instance }} has lost old records or order numbers"
          runbook: docs/operate/monitor.md#suanpanhistorydamaged

      - alert: SuanpanIndexOutgrowsMemory
        expr: >-
          suanpan_history_index_needed_bytes > 0.8 * suanpan_history_index_room_bytes
          or suanpan_history_index_missing_bytes > 0.1 * suanpan_history_index_needed_bytes
        for: 30m
        labels: {severity: warning}
        annotations:
          summary: "{{ $labels.instance }} needs more memory for the filters of its old ids"
          runbook: docs/operate/monitor.md#suanpanindexoutgrowsmemory

      - alert: SuanpanIndexLags
        expr: suanpan_history_index_behind_records > 1e8
        for: 1h
        labels: {severity: warning}
        annotations:
          summary: "{{ $labels.instance }} has not indexed its old ids, so new orders are slower"
          runbook: docs/operate/monitor.md#suanpanindexlags

      - alert: SuanpanBooksMismatch
        # A client usually comes before the first scrape of a restored node, so the counter can begin above 0.
        expr: >-
          sum by (cluster) (suanpan_books_mismatches_total > 0
            unless suanpan_books_mismatches_total == suanpan_books_mismatches_total offset 1h)
        labels: {severity: critical}
        annotations:
          summary: "Clients of {{ $labels.cluster }} have stopped, because its books are foreign or have gone back"
          runbook: docs/operate/monitor.md#suanpanbooksmismatch

      - alert: SuanpanBooksClosed
        expr: max by (cluster) (suanpan_books_closed and suanpan_ready == 1) == 1
        labels: {severity: critical}
        annotations:
          summary: "{{ $labels.cluster }} was restored, and refuses payments until an operator opens its books"
          runbook: docs/operate/monitor.md#suanpanbooksclosed

      - alert: SuanpanReadOnly
        expr: max by (cluster) (suanpan_read_only) == 1
        labels: {severity: critical}
        annotations:
          summary: "{{ $labels.cluster }} refuses payments, because of a full disk or another site"
          runbook: docs/operate/monitor.md#suanpanreadonly

      - alert: SuanpanDiskLow
        expr: suanpan_disk_free_bytes < suanpan_disk_warn_bytes
        for: 5m
        labels: {severity: warning}
        annotations:
          summary: "{{ $labels.instance }} has {{ $value | humanize1024 }}B of disk left"
          runbook: docs/operate/monitor.md#suanpandisklow

      - alert: SuanpanDiskFilling
        expr: predict_linear(suanpan_disk_free_bytes[6h], 24 * 3600) < suanpan_disk_reserve_bytes
        for: 30m
        labels: {severity: warning}
        annotations:
          summary: "The disk of {{ $labels.instance }} will be full within a day"
          runbook: docs/operate/monitor.md#suanpandiskfilling

      - alert: SuanpanTableFilling
        expr: |
          suanpan_table_used{table!~"transfers|closings"} / suanpan_table_size > 0.8
            or predict_linear(suanpan_table_used{table="accounts"}[6h], 24 * 3600) > suanpan_table_size
        for: 5m
        labels: {severity: warning}
        annotations:
          summary: "The table {{ $labels.table }} of {{ $labels.instance }} will soon be full"
          runbook: docs/operate/monitor.md#suanpantablefilling

      - alert: SuanpanOverloaded
        expr: |
          rate(suanpan_http_overloaded_total[2m]) > 0
            or rate(suanpan_tcp_overloaded_total[2m]) > 0
            or rate(suanpan_batches_overloaded_total[2m]) > 0
        for: 5m
        labels: {severity: warning}
        annotations:
          summary: "{{ $labels.instance }} refuses requests"
          runbook: docs/operate/monitor.md#suanpanoverloaded

      - alert: SuanpanSlow
        expr: histogram_quantile(0.99, rate(suanpan_request_duration_seconds_bucket[5m])) > 0.2
        for: 10m
        labels: {severity: warning}
        annotations:
          summary: "The {{ $labels.port }} port of {{ $labels.instance }} answers slowly"
          runbook: docs/operate/monitor.md#suanpanslow

      - alert: SuanpanSnapshotFailed
        expr: |
          increase(suanpan_snapshots_failed_total[15m]) > 0
            or increase(suanpan_snapshots_gave_up_total[15m]) > 2
            or increase(suanpan_cluster_snapshots_failed_total[15m]) > 0
        labels: {severity: warning}
        annotations:
          summary: "{{ $labels.instance }} could not take a snapshot"
          runbook: docs/operate/monitor.md#suanpansnapshotfailed

      - alert: SuanpanTaskFailed
        expr: suanpan_task_failed{task!="audit"} == 1
        for: 5m
        labels: {severity: warning}
        annotations:
          summary: "The last {{ $labels.task }} of {{ $labels.instance }} has failed"
          runbook: docs/operate/monitor.md#suanpantaskfailed

      - alert: SuanpanArchiveLags
        expr: suanpan_journal_archive_lag_seconds > (suanpan_journal_archive_after_seconds > 0) + 900
        for: 5m
        labels: {severity: warning}
        annotations:
          summary: "The archive of {{ $labels.instance }} lacks old commands"
          runbook: docs/operate/monitor.md#suanpanarchivelags

      - alert: SuanpanTaskOverdue
        expr: |
          time() - max by (cluster, task) (suanpan_task_last_success_timestamp_seconds{task="backup"}
            or suanpan_task_last_success_timestamp_seconds{task=~"audit|export"} > 0) > 26 * 3600
        for: 1h
        labels: {severity: warning}
        annotations:
          summary: "{{ $labels.cluster }} has had no {{ $labels.task }} for more than a day"
          runbook: docs/operate/monitor.md#suanpantaskoverdue

      - alert: SuanpanDayCutMissed
        expr: |
          max by (cluster) (suanpan_book_date_timestamp_seconds > 0
            and (suanpan_book_date_timestamp_seconds == suanpan_book_date_timestamp_seconds offset 25h
              or time() - suanpan_book_date_timestamp_seconds > 48 * 3600))
            or min by (cluster) (suanpan_day_cut_late_seconds > 60 and suanpan_ready == 1)
        for: 5m
        labels: {severity: warning}
        annotations:
          summary: "{{ $labels.cluster }} has missed a day-cut"
          runbook: docs/operate/monitor.md#suanpandaycutmissed

      # Bills come in the morning. The bank has two working days, which can have a weekend between them.
      - alert: SuanpanDayCutsDiffer
        expr: max by (cluster) (suanpan_cluster_day_cuts_differ) == 1
        for: 15m
        labels: {severity: warning}
        annotations:
          summary: "The members of {{ $labels.cluster }} have different schedules of day-cuts"
          runbook: docs/operate/monitor.md#suanpandaycutsdiffer

      - alert: SuanpanNightMissed
        expr: |
          max by (cluster, step) (suanpan_night_behind_seconds{step=~"reconciled|settled"} > 0
            or suanpan_night_behind_seconds > 4 * 86400)
        for: 14h
        labels: {severity: warning}
        annotations:
          summary: "A closed book date of {{ $labels.cluster }} is not {{ $labels.step }}"
          runbook: docs/operate/monitor.md#suanpannightmissed

      - alert: SuanpanNightStopped
        expr: max by (cluster, step) (suanpan_night_stopped{step!="differences"}) > 0
        for: 5m
        labels: {severity: critical}
        annotations:
          summary: "The end-of-day run of {{ $labels.cluster }} needs an operator at the step {{ $labels.step }}"
          runbook: docs/operate/monitor.md#suanpannightstopped

      - alert: SuanpanBreakUndecided
        expr: max by (cluster) (suanpan_night_stopped{step="differences"}) > 0
        for: 5m
        labels: {severity: warning}
        annotations:
          summary: "Money of {{ $labels.cluster }} waits for the decision on a reconciliation break"
          runbook: docs/operate/monitor.md#suanpanbreakundecided

      - alert: SuanpanDifferenceOld
        expr: max by (cluster) (suanpan_oldest_difference_seconds) / 86400 > 30
        for: 5m
        labels: {severity: warning}
        annotations:
          summary: "{{ $labels.cluster }} has a reconciliation break that is {{ $value }} days old"
          runbook: docs/operate/monitor.md#suanpandifferenceold

      - alert: SuanpanClockWrong
        expr: abs(suanpan_clock_ahead_seconds) > 1 or abs(suanpan_time_seconds - timestamp(suanpan_time_seconds)) > 15
        for: 5m
        labels: {severity: warning}
        annotations:
          summary: "The clock of {{ $labels.instance }} is wrong by {{ $value | humanizeDuration }}"
          runbook: docs/operate/monitor.md#suanpanclockwrong

      - alert: SuanpanCertificateExpires
        expr: suanpan_certificate_expires_timestamp_seconds - time() < 14 * 24 * 3600
        labels: {severity: warning}
        annotations:
          summary: "The certificate of {{ $labels.instance }} expires within two weeks"
          runbook: docs/operate/monitor.md#suanpancertificateexpires

      - alert: SuanpanInsecure
        expr: suanpan_insecure == 1
        labels: {severity: warning}
        annotations:
          summary: "{{ $labels.instance }} runs with --insecure or cluster.allows-plain"
          runbook: docs/operate/monitor.md#suanpaninsecure
