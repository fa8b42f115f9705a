# Cases for `promtool test rules`. AlertsTest writes rules.yml, and demands for each alert a case in which it fires and
# one in which it is silent.
rule_files: [rules.yml]
evaluation_interval: 1m
tests:
  - name: processes that do not answer
    interval: 1m
    input_series:
      - {series: 'up{job="torc", instance="never-up"}', values: '0x10'}
      - {series: 'up{job="shop/shop-torc-nodes", instance="pod"}', values: '1x4 0x5'}
      - {series: 'up{job="kubernetes-pods", instance="known"}', values: '1x4 0x5'}
      - {series: 'torc_writes_refused{job="kubernetes-pods", instance="known"}', values: '0x4 stale'}
      - {series: 'up{job="kubernetes-pods", instance="not-torc"}', values: '0x10'}
      - {series: 'up{job="torc", instance="restarts"}', values: '1x8 0 1'}
      - {series: 'up{job="torc-proxy", instance="p"}', values: '1x4 0x5'}
    alert_rule_test:
      - {eval_time: 0m, alertname: TorcNodeDown}
      - eval_time: 9m
        alertname: TorcNodeDown
        exp_alerts:
          - exp_labels: {severity: warning, job: torc, instance: never-up}
            exp_annotations: {summary: never-up is not responding}
          - exp_labels: {severity: warning, job: shop/shop-torc-nodes, instance: pod}
            exp_annotations: {summary: pod is not responding}
          - exp_labels: {severity: warning, job: kubernetes-pods, instance: known}
            exp_annotations: {summary: known is not responding}
      - {eval_time: 4m, alertname: TorcProxyDown}
      - eval_time: 9m
        alertname: TorcProxyDown
        exp_alerts:
          - exp_labels: {severity: warning, job: torc-proxy, instance: p}
            exp_annotations: {summary: Proxy p is not responding}

  - name: one machine of torc up stays unready, and one only restarts
    interval: 1m
    input_series:
      - {series: 'torc_machine_ready{job="torc", instance="a"}', values: '1x4 0x5'}
      - {series: 'torc_machine_problems{job="torc", instance="a"}', values: '0x4 2x5'}
      - {series: 'torc_machine_ready{job="torc", instance="b"}', values: '1x7 0 1'}
    alert_rule_test:
      - {eval_time: 4m, alertname: TorcMachineUnhealthy}
      - eval_time: 9m
        alertname: TorcMachineUnhealthy
        exp_alerts:
          - exp_labels: {severity: warning, job: torc, instance: a}
            exp_annotations: {summary: "a has a problem: run torc cluster status there"}

  - name: one manager is down, one is cut off, and one decides
    interval: 1m
    input_series:
      - {series: 'up{job="any", instance="m1"}', values: '1x10'}
      - {series: 'torc_manager_active{job="any", instance="m1"}', values: '0x4 1x5'}
      - {series: 'up{job="any", instance="m2"}', values: '1x4 0x5'}
      - {series: 'torc_manager_active{job="any", instance="m2"}', values: '1x4 stale'}
      - {series: 'torc_manager_cut_off{job="any", instance="m3"}', values: '0x4 1x5'}
    alert_rule_test:
      - {eval_time: 4m, alertname: TorcManagerMissing}
      - {eval_time: 9m, alertname: TorcNoActiveManager}
      - eval_time: 9m
        alertname: TorcManagerMissing
        exp_alerts:
          - exp_labels: {severity: warning, job: any, instance: m2}
            exp_annotations: {summary: "Manager m2 is out of the quorum: writes stop if a majority is lost"}
          - exp_labels: {severity: warning, job: any, instance: m3}
            exp_annotations: {summary: "Manager m3 is out of the quorum: writes stop if a majority is lost"}

  - name: no manager decides
    interval: 1m
    input_series:
      - {series: 'up{job="torc-manager", instance="never-up"}', values: '0x100'}
      - {series: 'torc_manager_active{job="undecided", instance="m"}', values: '1x4 0x95'}
      - {series: 'up{job="down", instance="m"}', values: '1x4 0x95'}
      - {series: 'torc_manager_active{job="down", instance="m"}', values: '1x4 stale'}
      - {series: 'torc_manager_active{job="removed", instance="m"}', values: '1x4 stale'}
      - {series: 'up{job="shop/shop-torc-nodes", instance="has-no-managers"}', values: '1x100'}
      - {series: 'up{job="well/well-torc-nodes", instance="n"}', values: '1x100'}
      - {series: 'torc_manager_active{job="well/well-torc-managers", instance="m"}', values: '1x100'}
      - {series: 'up{job="torc", instance="single-server"}', values: '1x100'}
    alert_rule_test:
      - eval_time: 9m
        alertname: TorcNoActiveManager
        exp_alerts:
          - &never
            exp_labels: {severity: critical, job: torc-manager}
            exp_annotations: &nobody {summary: "No manager is active: a failed primary will not be replaced"}
          - &undecided {exp_labels: {severity: critical, job: undecided}, exp_annotations: *nobody}
          - &down {exp_labels: {severity: critical, job: down}, exp_annotations: *nobody}
          - &pods {exp_labels: {severity: critical, job: shop/shop-torc-managers}, exp_annotations: *nobody}
          - {exp_labels: {severity: critical, job: removed}, exp_annotations: *nobody}
      - {eval_time: 90m, alertname: TorcNoActiveManager, exp_alerts: [*never, *undecided, *down, *pods]}

  - name: faults of shards
    interval: 1m
    input_series:
      - {series: 'redis_cluster_slots_fail{job="j", instance="a"}', values: '0 0 5461 0 0 5461x9'}
      - {series: 'redis_cluster_slots_fail{job="j", instance="b"}', values: '0 0 5461 0 0 5461x9'}
      - {series: 'torc_writes_refused{job="j", instance="a"}', values: '0x4 1x9'}
      - {series: 'torc_primary_lag_seconds{job="j", instance="b"}', values: '0.5x4 7x9'}
      - {series: 'torc_region_behind_seconds{job="j", instance="a", region="us"}', values: '20x4 45x9'}
      - {series: 'redis_connected_slaves{job="j", instance="a"}', values: '1x4 0x9'}
      - {series: 'redis_instance_info{job="j", instance="a", role="master"}', values: '1x14'}
      - {series: 'redis_cluster_my_epoch{job="j", instance="a"}', values: '3x14'}
      - {series: 'redis_connected_slaves{job="j", instance="b"}', values: '0x14'}
      - {series: 'redis_instance_info{job="j", instance="b", role="slave"}', values: '1x14'}
      - {series: 'redis_cluster_my_epoch{job="j", instance="b"}', values: '3x14'}
      - {series: 'redis_connected_slaves{job="j", instance="spare"}', values: '0x14'}
      - {series: 'redis_instance_info{job="j", instance="spare", role="master"}', values: '1x14'}
      - {series: 'redis_cluster_my_epoch{job="j", instance="spare"}', values: '0x14'}
    alert_rule_test:
      - {eval_time: 2m, alertname: TorcSlotsWithoutPrimary}
      - {eval_time: 4m, alertname: TorcWritesRefused}
      - {eval_time: 4m, alertname: TorcReplicaLags}
      - {eval_time: 4m, alertname: TorcRegionBehind}
      - {eval_time: 8m, alertname: TorcShardWithoutReplica}
      - eval_time: 12m
        alertname: TorcSlotsWithoutPrimary
        exp_alerts:
          - exp_labels: {severity: critical, job: j}
            exp_annotations: {summary: "5461 slots of j have no primary: their keys are unavailable"}
      - eval_time: 12m
        alertname: TorcWritesRefused
        exp_alerts:
          - exp_labels: {severity: critical, job: j, instance: a}
            exp_annotations: {summary: "Primary a is refusing writes: check its log"}
      - eval_time: 12m
        alertname: TorcReplicaLags
        exp_alerts:
          - exp_labels: {severity: warning, job: j, instance: b}
            exp_annotations: {summary: "Replica b is 7 s behind its primary, and may not take over"}
      - eval_time: 12m
        alertname: TorcRegionBehind
        exp_alerts:
          - exp_labels: {severity: warning, job: j, instance: a, region: us}
            exp_annotations: {summary: "Changes of region us are missing at a for 45 s: check the relays and Kafka"}
      - eval_time: 12m
        alertname: TorcShardWithoutReplica
        exp_alerts:
          - exp_labels: {severity: critical, job: j, instance: a}
            exp_annotations: {summary: "No replica follows a: its failure would lose data"}

  - name: a database and its followers
    interval: 1m
    input_series:
      - {series: 'torc_source_behind_seconds{job="j", instance="a", source="database:shop"}', values: '0.2x4 45x40'}
      - {series: 'torc_source_behind_seconds{job="j", instance="b", source="database:shop"}', values: '0.2x4 40x40'}
      - {series: 'torc_source_behind_seconds{job="j", instance="a", source="restore:backup"}', values: '900x45'}
      - {series: 'torc_follow_problem{job="f", instance="a", source="database:shop"}', values: '0 0 1 0 0 1x40'}
      - {series: 'torc_follow_slot_backlog_bytes{job="f", instance="a", source="database:shop"}', values: '60x4 80x40'}
      - {series: 'torc_follow_slot_limit_bytes{job="f", instance="a", source="database:shop"}', values: '100x45'}
      - {series: 'torc_follow_slot_backlog_bytes{job="f", instance="b", source="database:crm"}', values: '80x45'}
      - {series: 'torc_follow_slot_limit_bytes{job="f", instance="b", source="database:crm"}', values: '0x45'}
      - {series: 'torc_follow_gaps_total{job="f", instance="a", source="database:shop"}', values: '0x19 1x25'}
      - {series: 'torc_follow_gaps_total{job="f", instance="new", source="database:crm"}', values: '_x20 1x25'}
    alert_rule_test:
      - {eval_time: 4m, alertname: TorcDatabaseBehind}
      - {eval_time: 2m, alertname: TorcFollowProblem}
      - {eval_time: 4m, alertname: TorcFollowBacklogNearLimit}
      - {eval_time: 18m, alertname: TorcFollowGap}
      - {eval_time: 40m, alertname: TorcFollowGap}
      - eval_time: 12m
        alertname: TorcDatabaseBehind
        exp_alerts:
          - exp_labels: {severity: warning, job: j, source: "database:shop"}
            exp_annotations: {summary: "Commits of database:shop are missing in j for 45 s: check torc follow"}
      - eval_time: 12m
        alertname: TorcFollowProblem
        exp_alerts:
          - exp_labels: {severity: warning, job: f, instance: a, source: "database:shop"}
            exp_annotations: {summary: "Follower a of database:shop is stuck: check its log"}
      - eval_time: 12m
        alertname: TorcFollowBacklogNearLimit
        exp_alerts:
          - exp_labels: {severity: warning, job: f, source: "database:shop"}
            exp_annotations: {summary: "The slot of database:shop has 80% of the backlog at which it is lost"}
      - eval_time: 25m
        alertname: TorcFollowGap
        exp_alerts:
          - exp_labels: {severity: warning, job: f, instance: a, source: "database:shop"}
            exp_annotations: {summary: "Changes of database:shop were lost, so a has invalidated whole tables"}
          - exp_labels: {severity: warning, job: f, instance: new, source: "database:crm"}
            exp_annotations: {summary: "Changes of database:crm were lost, so new has invalidated whole tables"}

  - name: memory and disk
    interval: 1m
    input_series:
      - {series: 'redis_memory_used_bytes{job="j", instance="a"}', values: '80x9 95x9'}
      - {series: 'redis_memory_max_bytes{job="j", instance="a"}', values: '100x19'}
      - {series: 'redis_instance_info{job="j", instance="a", maxmemory_policy="noeviction"}', values: '1x19'}
      - {series: 'redis_memory_used_bytes{job="j", instance="evicts"}', values: '100x19'}
      - {series: 'redis_memory_max_bytes{job="j", instance="evicts"}', values: '100x19'}
      - {series: 'redis_instance_info{job="j", instance="evicts", maxmemory_policy="allkeys-lru"}', values: '1x19'}
      - {series: 'redis_memory_used_bytes{job="j", instance="no-limit"}', values: '100x19'}
      - {series: 'redis_memory_max_bytes{job="j", instance="no-limit"}', values: '0x19'}
      - {series: 'redis_instance_info{job="j", instance="no-limit", maxmemory_policy="noeviction"}', values: '1x19'}
      - {series: 'torc_network_memory_bytes{job="j", instance="a"}', values: '70x9 90x9'}
      - {series: 'torc_network_memory_max_bytes{job="j", instance="a"}', values: '100x19'}
      - {series: 'redis_aof_last_write_status{job="j", instance="a"}', values: '1x9 0x9'}
      - {series: 'redis_aof_enabled{job="j", instance="a"}', values: '1x19'}
      - {series: 'redis_aof_last_write_status{job="j", instance="no-journal"}', values: '0x19'}
      - {series: 'redis_aof_enabled{job="j", instance="no-journal"}', values: '0x19'}
    alert_rule_test:
      - {eval_time: 9m, alertname: TorcMemoryFull}
      - {eval_time: 9m, alertname: TorcNetworkMemoryFull}
      - {eval_time: 9m, alertname: TorcJournalNotWritten}
      - eval_time: 18m
        alertname: TorcMemoryFull
        exp_alerts:
          - exp_labels: {severity: critical, job: j, instance: a}
            exp_annotations: {summary: "a has used 95% of its memory, and will refuse writes"}
      - eval_time: 18m
        alertname: TorcNetworkMemoryFull
        exp_alerts:
          - exp_labels: {severity: warning, job: j, instance: a}
            exp_annotations: {summary: "Clients of a read too slowly: their buffers are nearly full"}
      - eval_time: 18m
        alertname: TorcJournalNotWritten
        exp_alerts:
          - exp_labels: {severity: critical, job: j, instance: a}
            exp_annotations: {summary: "a cannot write its journal: check its log and free disk space"}

  - name: state displaces the cache
    interval: 1m
    input_series:
      - {series: 'torc_state_memory_ratio{job="j", instance="a"}', values: '0.4x9 0.6x9 1x9'}
      - {series: 'torc_out_of_memory{job="j", instance="a"}', values: '0x19 1x9'}
      - {series: 'torc_out_of_memory{job="j", instance="noeviction"}', values: '0x19 1x9'}
      - {series: 'torc_short_lived_bytes{job="j", instance="b"}', values: '10x9 100x19'}
      - {series: 'torc_short_lived_share_bytes{job="j", instance="b"}', values: '100x29'}
      - {series: 'torc_short_lived_bytes{job="j", instance="unlimited"}', values: '100x29'}
      - {series: 'torc_short_lived_share_bytes{job="j", instance="unlimited"}', values: '0x29'}
      - {series: 'torc_largest_keys_bytes{job="j", instance="a", class="state", keys="queue:*"}', values: '_x10 9x19'}
      - {series: 'torc_largest_keys_bytes{job="j", instance="a", class="state", keys="job:*"}', values: '_x10 5x19'}
      - {series: 'torc_largest_keys_bytes{job="j", instance="b", class="short_lived", keys="rate:*"}', values: '_x10 5x19'}
    alert_rule_test:
      - {eval_time: 9m, alertname: TorcStateDisplacesCache}
      - {eval_time: 9m, alertname: TorcShortLivedStateHigh}
      - {eval_time: 18m, alertname: TorcOutOfMemory}
      - eval_time: 18m
        alertname: TorcStateDisplacesCache
        exp_alerts:
          - exp_labels: {severity: warning, job: j, instance: a}
            exp_annotations: {summary: "Keys that are never evicted use 60% of the memory of a: job:* queue:*"}
      - eval_time: 18m
        alertname: TorcShortLivedStateHigh
        exp_alerts:
          - exp_labels: {severity: warning, job: j, instance: b}
            exp_annotations:
              summary: "Locks and rate limits on b may be evicted, because their class has filled its share: rate:*"
      - eval_time: 25m
        alertname: TorcOutOfMemory
        exp_alerts:
          - exp_labels: {severity: critical, job: j, instance: a}
            exp_annotations: {summary: "a refuses writes because nothing can be evicted. Largest: job:* queue:*"}
          - exp_labels: {severity: critical, job: j, instance: noeviction}
            exp_annotations: {summary: "noeviction refuses writes because nothing can be evicted. Largest: see TORC BIGKEYS"}

  - name: hits and load
    interval: 1m
    input_series:
      - {series: 'redis_keyspace_hits_total{job="cold", instance="a"}', values: '0+600x40'}
      - {series: 'redis_keyspace_misses_total{job="cold", instance="a"}', values: '0+600x40'}
      - {series: 'redis_keyspace_hits_total{job="warm", instance="a"}', values: '0+900x40'}
      - {series: 'redis_keyspace_misses_total{job="warm", instance="a"}', values: '0+100x40'}
      - {series: 'redis_keyspace_hits_total{job="idle", instance="a"}', values: '5x40'}
      - {series: 'redis_keyspace_misses_total{job="idle", instance="a"}', values: '50x40'}
      - {series: 'redis_cpu_user_seconds_total{job="j", instance="hot"}', values: '0+40x40'}
      - {series: 'redis_cpu_sys_seconds_total{job="j", instance="hot"}', values: '0+10x40'}
      - {series: 'redis_cpu_user_seconds_total{job="j", instance="b"}', values: '0+2x40'}
      - {series: 'redis_cpu_sys_seconds_total{job="j", instance="b"}', values: '0+1x40'}
      - {series: 'redis_cpu_user_seconds_total{job="j", instance="c"}', values: '0+2x40'}
      - {series: 'redis_cpu_sys_seconds_total{job="j", instance="c"}', values: '0+1x40'}
      - {series: 'redis_cpu_user_seconds_total{job="even", instance="a"}', values: '0+40x40'}
      - {series: 'redis_cpu_sys_seconds_total{job="even", instance="a"}', values: '0+10x40'}
    alert_rule_test:
      - {eval_time: 10m, alertname: TorcHitRateLow}
      - {eval_time: 10m, alertname: TorcUnevenLoad}
      - eval_time: 35m
        alertname: TorcHitRateLow
        exp_alerts:
          - exp_labels: {severity: warning, job: cold}
            exp_annotations: {summary: "Only 50% of the reads of cold are hits"}
      - eval_time: 35m
        alertname: TorcUnevenLoad
        exp_alerts:
          - exp_labels: {severity: warning, job: j, instance: hot}
            exp_annotations: {summary: "hot uses twice as much CPU time as the cluster's average"}
