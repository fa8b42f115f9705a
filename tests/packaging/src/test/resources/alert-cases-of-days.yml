# Three days of three caches, for `promtool test rules`: losses of the error budget are told apart.
rule_files: [rules.yml]
evaluation_interval: 5m
tests:
  - interval: 5m
    input_series:
      - {series: 'torc_objective_target_ratio{job="good",objective="availability"}', values: '0.999x900'}
      - {series: 'torc_objective_events_total{job="good",objective="availability"}', values: '0+10000x900'}
      - {series: 'torc_objective_bad_events_total{job="good",objective="availability"}', values: '0+5x900'}
      - {series: 'torc_objective_target_ratio{job="slow",objective="p99"}', values: '0.99x900'}
      - {series: 'torc_objective_events_total{job="slow",objective="p99"}', values: '0+10000x900'}
      - {series: 'torc_objective_bad_events_total{job="slow",objective="p99"}', values: '0+200x900'}
      - {series: 'torc_objective_target_ratio{job="fast",objective="hit-ratio"}', values: '0.9x900'}
      - {series: 'torc_objective_events_total{job="fast",objective="hit-ratio"}', values: '0+10000x900'}
      - {series: 'torc_objective_bad_events_total{job="fast",objective="hit-ratio"}', values: '0+500x880 440000+9000x20'}
    promql_expr_test:
      - expr: round(torc:error_budget_left:ratio30d{job="good"}, 0.1)
        eval_time: 72h
        exp_samples: [{labels: '{job="good", objective="availability"}', value: 0.5}]
    alert_rule_test:
      - {eval_time: 0m, alertname: TorcErrorBudgetLostSlowly}
      - {eval_time: 72h, alertname: TorcErrorBudgetLostFast}
      - eval_time: 72h
        alertname: TorcErrorBudgetLostSlowly
        exp_alerts:
          - exp_labels: {severity: warning, job: slow, objective: p99}
            exp_annotations: {summary: "slow will miss its SLO for p99: 2% were bad in three days"}
      - eval_time: 74h50m
        alertname: TorcErrorBudgetLostFast
        exp_alerts:
          - exp_labels: {severity: critical, job: fast, objective: hit-ratio}
            exp_annotations: {summary: "fast is missing its SLO for hit-ratio: 90% were bad in the last hour"}
