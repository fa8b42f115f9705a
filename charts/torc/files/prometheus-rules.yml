# Alerts for Torc, for Prometheus: rule_files: [prometheus-rules.yml]. docs/operations.md says what to do about each.
#
# Each process serves its metrics on its admin port (docs/monitoring.md). Give all nodes of a cluster one job in
# scrape_configs, and its managers another. The alerts know a silent process by its job's name: torc, torc-manager,
# torc-proxy, or a name that the chart for Kubernetes gives. In other jobs they know nodes and managers by what these
# served in the last day.
groups:
  - name: torc
    rules:
      - alert: TorcNodeDown
        expr: |
          up{job=~"torc|.*torc.*-nodes"} == 0
            or (up == 0 and on (job, instance) last_over_time(torc_writes_refused[1d]))
        for: 1m
        labels: {severity: warning}
        annotations:
          summary: "{{ $labels.instance }} is not responding"

      - alert: TorcMachineUnhealthy
        expr: torc_machine_ready == 0 or torc_machine_problems > 0 or torc_process_up == 0
        for: 2m
        labels: {severity: warning}
        annotations:
          summary: "{{ $labels.instance }} has a problem: run torc cluster status there"

      - alert: TorcProxyDown
        expr: up{job=~".*torc.*-proxy"} == 0
        for: 1m
        labels: {severity: warning}
        annotations:
          summary: "Proxy {{ $labels.instance }} is not responding"

      - alert: TorcManagerMissing
        expr: |
          up{job=~".*torc.*-managers?"} == 0
            or (up == 0 and on (job, instance) last_over_time(torc_manager_active[1d]))
            or torc_manager_cut_off == 1
        for: 1m
        labels: {severity: warning}
        annotations:
          summary: "Manager {{ $labels.instance }} is out of the quorum: writes stop if a majority is lost"

      # Managers that are down serve no 0, and pods that are gone have no "up" either. So this lists the jobs that
      # should have an active manager, and takes away those that have one.
      - alert: TorcNoActiveManager
        expr: |
          group by (job) (
            up{job=~".*torc.*-managers?"}
              or (up and on (job, instance) last_over_time(torc_manager_active[1d]))
              or last_over_time(torc_manager_active[1h])
              or label_replace(up{job=~".+/.*torc.*-nodes"}, "job", "$1-managers", "job", "(.*)-nodes")
          ) unless on (job) torc_manager_active == 1
        for: 1m
        labels: {severity: critical}
        annotations:
          summary: "No manager is active: a failed primary will not be replaced"

      - alert: TorcSlotsWithoutPrimary
        expr: max by (job) (redis_cluster_slots_fail) > 0
        for: 1m
        labels: {severity: critical}
        annotations:
          summary: "{{ $value }} slots of {{ $labels.job }} have no primary: their keys are unavailable"

      - alert: TorcWritesRefused
        expr: torc_writes_refused == 1
        for: 30s
        labels: {severity: critical}
        annotations:
          summary: "Primary {{ $labels.instance }} is refusing writes: check its log"

      - alert: TorcShardWithoutReplica
        expr: redis_connected_slaves == 0 and on (job, instance) redis_instance_info{role="master"} and on (job, instance) redis_cluster_my_epoch > 0
        for: 5m
        labels: {severity: critical}
        annotations:
          summary: "No replica follows {{ $labels.instance }}: its failure would lose data"

      - alert: TorcReplicaLags
        expr: torc_primary_lag_seconds > 1
        for: 2m
        labels: {severity: warning}
        annotations:
          summary: "Replica {{ $labels.instance }} is {{ $value }} s behind its primary, and may not take over"

      - alert: TorcRegionBehind
        expr: torc_region_behind_seconds > 30
        for: 2m
        labels: {severity: warning}
        annotations:
          summary: "Changes of region {{ $labels.region }} are missing at {{ $labels.instance }} for {{ $value }} s: check the relays and Kafka"

      - alert: TorcHitRateLow
        expr: |
          sum by (job) (rate(redis_keyspace_hits_total[15m]))
            / (sum by (job) (rate(redis_keyspace_hits_total[15m])) + sum by (job) (rate(redis_keyspace_misses_total[15m]))) < 0.8
        for: 15m
        labels: {severity: warning}
        annotations:
          summary: "Only {{ $value | humanizePercentage }} of the reads of {{ $labels.job }} are hits"

      - alert: TorcMemoryFull
        expr: redis_memory_used_bytes / (redis_memory_max_bytes > 0) > 0.9 and on (job, instance) redis_instance_info{maxmemory_policy="noeviction"}
        for: 5m
        labels: {severity: critical}
        annotations:
          summary: "{{ $labels.instance }} has used {{ $value | humanizePercentage }} of its memory, and will refuse writes"

      - alert: TorcOutOfMemory
        expr: torc_out_of_memory == 1
        for: 1m
        labels: {severity: critical}
        annotations:
          summary: >-
            {{ $labels.instance }} refuses writes because nothing can be evicted. Largest:
            {{- range printf "torc_largest_keys_bytes{instance='%s'}" $labels.instance | query | sortByLabel "keys" }}
            {{ .Labels.keys }}{{ else }} see TORC BIGKEYS{{ end }}

      - alert: TorcStateDisplacesCache
        expr: torc_state_memory_ratio >= 0.5
        for: 5m
        labels: {severity: warning}
        annotations:
          summary: >-
            Keys that are never evicted use {{ $value | humanizePercentage }} of the memory of {{ $labels.instance }}:
            {{- range printf "torc_largest_keys_bytes{class='state',instance='%s'}" $labels.instance | query | sortByLabel "keys" }}
            {{ .Labels.keys }}{{ end }}

      - alert: TorcShortLivedStateHigh
        expr: torc_short_lived_bytes / (torc_short_lived_share_bytes > 0) >= 0.9
        for: 5m
        labels: {severity: warning}
        annotations:
          summary: >-
            Locks and rate limits on {{ $labels.instance }} may be evicted, because their class has filled its share:
            {{- range printf "torc_largest_keys_bytes{class='short_lived',instance='%s'}" $labels.instance | query | sortByLabel "keys" }}
            {{ .Labels.keys }}{{ end }}

      - alert: TorcNetworkMemoryFull
        expr: torc_network_memory_bytes / (torc_network_memory_max_bytes > 0) > 0.8
        for: 5m
        labels: {severity: warning}
        annotations:
          summary: "Clients of {{ $labels.instance }} read too slowly: their buffers are nearly full"

      - alert: TorcUnevenLoad
        expr: |
          rate(redis_cpu_user_seconds_total[10m]) + rate(redis_cpu_sys_seconds_total[10m]) > 0.5
            and on (job, instance) (
              rate(redis_cpu_user_seconds_total[10m]) + rate(redis_cpu_sys_seconds_total[10m])
                > on (job) group_left () 2 * avg by (job) (rate(redis_cpu_user_seconds_total[10m]) + rate(redis_cpu_sys_seconds_total[10m])))
        for: 15m
        labels: {severity: warning}
        annotations:
          summary: "{{ $labels.instance }} uses twice as much CPU time as the cluster's average"

      - alert: TorcJournalNotWritten
        expr: redis_aof_last_write_status == 0 and on (job, instance) redis_aof_enabled == 1
        for: 1m
        labels: {severity: critical}
        annotations:
          summary: "{{ $labels.instance }} cannot write its journal: check its log and free disk space"

  # The nodes tell how far a database was heard. The other metrics are those of `torc follow --metrics`.
  - name: torc-follow
    rules:
      - alert: TorcDatabaseBehind
        expr: max by (job, source) (torc_source_behind_seconds{source=~"database:.*"}) > 30
        for: 2m
        labels: {severity: warning}
        annotations:
          summary: "Commits of {{ $labels.source }} are missing in {{ $labels.job }} for {{ $value }} s: check torc follow"

      - alert: TorcFollowProblem
        expr: torc_follow_problem == 1
        for: 1m
        labels: {severity: warning}
        annotations:
          summary: "Follower {{ $labels.instance }} of {{ $labels.source }} is stuck: check its log"

      - alert: TorcFollowBacklogNearLimit
        expr: max by (job, source) (torc_follow_slot_backlog_bytes / (torc_follow_slot_limit_bytes > 0)) > 0.7
        for: 1m
        labels: {severity: warning}
        annotations:
          summary: "The slot of {{ $labels.source }} has {{ $value | humanizePercentage }} of the backlog at which it is lost"

      # A follower finds most gaps at its start, before Prometheus has read a 0. The second line is for these.
      - alert: TorcFollowGap
        expr: |
          increase(torc_follow_gaps_total[15m]) > 0
            or (torc_follow_gaps_total > 0 unless last_over_time(torc_follow_gaps_total[5m] offset 15m))
        labels: {severity: warning}
        annotations:
          summary: "Changes of {{ $labels.source }} were lost, so {{ $labels.instance }} has invalidated whole tables"

  # What the setting objectives promises, and how much of it was kept, over all nodes of a job.
  - name: torc-objectives
    rules:
      - record: torc:objective_budget:ratio
        expr: 1 - max by (job, objective) (torc_objective_target_ratio)
      - record: torc:objective_bad:ratio5m
        expr: sum by (job, objective) (rate(torc_objective_bad_events_total[5m])) / sum by (job, objective) (rate(torc_objective_events_total[5m]))
      - record: torc:objective_bad:ratio1h
        expr: sum by (job, objective) (rate(torc_objective_bad_events_total[1h])) / sum by (job, objective) (rate(torc_objective_events_total[1h]))
      - record: torc:objective_bad:ratio6h
        expr: sum by (job, objective) (rate(torc_objective_bad_events_total[6h])) / sum by (job, objective) (rate(torc_objective_events_total[6h]))
      - record: torc:objective_bad:ratio3d
        expr: sum by (job, objective) (rate(torc_objective_bad_events_total[3d])) / sum by (job, objective) (rate(torc_objective_events_total[3d]))
      - record: torc:objective_bad:ratio30d
        expr: sum by (job, objective) (rate(torc_objective_bad_events_total[30d])) / sum by (job, objective) (rate(torc_objective_events_total[30d]))
      - record: torc:error_budget_left:ratio30d
        expr: 1 - torc:objective_bad:ratio30d / torc:objective_budget:ratio

      # 14.4 times the allowed odds of a bad event: with rare errors, an hour of it costs 2 % of the month's budget. A promise such as
      # a hit ratio of 90 % cannot be broken 14.4 times as often as allowed; its odds can.
      - alert: TorcErrorBudgetLostFast
        expr: |
          torc:objective_bad:ratio1h > 14.4 * torc:objective_budget:ratio / (1 + 13.4 * torc:objective_budget:ratio)
            and torc:objective_bad:ratio5m > 14.4 * torc:objective_budget:ratio / (1 + 13.4 * torc:objective_budget:ratio)
        labels: {severity: critical}
        annotations:
          summary: "{{ $labels.job }} is missing its SLO for {{ $labels.objective }}: {{ $value | humanizePercentage }} were bad in the last hour"

      - alert: TorcErrorBudgetLostSlowly
        expr: torc:objective_bad:ratio3d > torc:objective_budget:ratio and torc:objective_bad:ratio6h > torc:objective_budget:ratio
        labels: {severity: warning}
        annotations:
          summary: "{{ $labels.job }} will miss its SLO for {{ $labels.objective }}: {{ $value | humanizePercentage }} were bad in three days"
