# Alerting rules for Prometheus. They expect the scrape job to be named "lake".
groups:
  - name: datapunk-lake
    rules:
      - alert: LakeDown
        expr: up{job="lake"} == 0
        for: 2m
        labels: {severity: critical}
        annotations:
          summary: "The lake at {{ $labels.instance }} does not answer."
          description: Run ./lake status and ./lake logs on that host.
      - alert: LakeComponentDown
        # Backups are degraded in every new lake. The lake has alerts of its own for them.
        expr: lake_part_up{part!="backups"} == 0
        for: 10m
        labels: {severity: warning}
        annotations:
          summary: "The component {{ $labels.part }} is down or degraded."
          description: Open the System health page, which says why.
      - alert: LakeAlertFiring
        expr: max by (job, rule) (lake_alerts_firing) > 0
        for: 0m
        labels: {severity: warning}
        annotations:
          summary: "The lake has an active {{ $labels.rule }} alert."
          description: Run ./lake alerts, which says what to do.
      - alert: LakeServerErrors
        expr: >-
          sum by (instance) (rate(lake_http_request_seconds_count{code=~"5.."}[5m]))
          / sum by (instance) (rate(lake_http_request_seconds_count[5m])) > 0.05
        for: 10m
        labels: {severity: warning}
        annotations:
          summary: "More than 5% of requests fail."
          description: Open the Traces page to see which step fails.
      - alert: LakeEventLoopBlocked
        expr: lake_event_loop_delay_seconds_max > 1
        for: 10m
        labels: {severity: warning}
        annotations:
          summary: "An event loop is repeatedly more than a second late."
          description: Check the load of the host, then run ./lake profile 30.
      - alert: LakeDiskFullSoon
        expr: >-
          predict_linear(lake_disk_free_bytes[6h], 86400) < 0
          and lake_disk_free_bytes / lake_disk_size_bytes < 0.2
        for: 30m
        labels: {severity: warning}
        annotations:
          summary: "The disk of the {{ $labels.folder }} folder will be full within a day."
          description: Free some space or enlarge the disk.
      - alert: LakeConnectionsExhausted
        expr: sum by (instance, job) (lake_postgres_connections) / lake_postgres_connections_limit > 0.9
        for: 10m
        labels: {severity: warning}
        annotations:
          summary: "PostgreSQL has few connections left."
          description: Raise max_connections or lower lake.database.pool.
      - alert: LakeQuorumLost
        expr: lake_database_writable == 0 or lake_cluster_writable == 0
        for: 1m
        labels: {severity: critical}
        annotations:
          summary: "The database does not accept writes."
          description: Run ./lake cluster status, and start the hosts that are down.
      - alert: LakeReplicaLagging
        expr: max by (job, node) (lake_cluster_lag_bytes) > 256 * 1024 * 1024
        for: 10m
        labels: {severity: warning}
        annotations:
          summary: "The standby {{ $labels.node }} is more than 256 MiB behind."
          description: Check its disk and its network.
      - alert: LakeShardUnreachable
        expr: min by (job, shard) (lake_shard_up) == 0
        for: 2m
        labels: {severity: warning}
        annotations:
          summary: "The shard {{ $labels.shard }} is unreachable from another shard."
          description: Run ./lake shard status, which says why.
      - alert: LakeCertificateExpiring
        expr: lake_tls_seconds_left < 2 * 86400
        for: 1h
        labels: {severity: critical}
        annotations:
          summary: "The TLS certificate expires within two days."
          description: Renew it. The lake loads the new file without a restart.
