# Cases for the PrometheusRule of the release shop in the namespace default: two nodes, one manager and no proxy.
rule_files: [rules.yml]
evaluation_interval: 1m
tests:
  - name: one node is down, and then the manager's pod and the other node's are gone
    interval: 1m
    input_series:
      - {series: 'up{job="default/shop-torc-nodes", instance="n0"}', values: '0x40'}
      - {series: 'up{job="default/shop-torc-nodes", instance="n1"}', values: '1x14 stale'}
      - {series: 'up{job="default/shop-torc-managers", instance="m"}', values: '1x14 stale'}
      - {series: 'torc_manager_active{job="default/shop-torc-managers", instance="m"}', values: '1x14 stale'}
      - {series: 'torc_writes_refused{job="default/shop-torc-nodes", instance="n1"}', values: '1x14 stale'}
      - {series: 'up{job="other/shop-torc-nodes", instance="foreign"}', values: '0x40'}
      - {series: 'up{job="default/shop-torc-2-managers", instance="foreign"}', values: '0x40'}
    alert_rule_test:
      - {eval_time: 14m, alertname: TorcPodsMissing}
      - {eval_time: 14m, alertname: TorcNoActiveManager}
      - {eval_time: 14m, alertname: TorcWritesRefused} # the values leave it out
      - eval_time: 14m
        alertname: TorcNodeDown
        exp_alerts:
          - exp_labels: {severity: warning, namespace: default, team: shop, job: default/shop-torc-nodes, instance: n0}
            exp_annotations: {summary: n0 is not responding}
      - eval_time: 30m
        alertname: TorcNoActiveManager
        exp_alerts:
          - exp_labels: {severity: critical, namespace: default, team: shop, job: default/shop-torc-managers}
            exp_annotations: {summary: "No manager is active: a failed primary will not be replaced"}
      - eval_time: 30m
        alertname: TorcPodsMissing
        exp_alerts:
          - exp_labels: {severity: warning, namespace: default, team: shop, job: default/shop-torc-nodes}
            exp_annotations: {summary: default/shop-torc-nodes lacks 1 of its pods}
          - exp_labels: {severity: warning, namespace: default, team: shop, job: default/shop-torc-managers}
            exp_annotations: {summary: default/shop-torc-managers lacks 1 of its pods}
