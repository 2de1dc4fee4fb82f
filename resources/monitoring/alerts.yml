# Prometheus alert rules for Ticketing. A job is one cluster or one single server. See docs/monitoring.md.
groups:
  - name: ticketing
    rules:
      - record: job:ticketing_wait_seconds:mean5m
        expr: sum by (job) (rate(ticketing_wait_seconds_sum[5m])) / sum by (job) (rate(ticketing_wait_seconds_count[5m]))

      - alert: TicketingDown
        expr: max by (job) (up{job=~"ticketing.*"}) == 0
        for: 1m
        labels: {severity: critical}
        annotations:
          summary: 'No server of {{ $labels.job }} answers Prometheus. Check the servers with "ticketing doctor".'

      # Service discovery removes a server that is gone, together with the "up" series that TicketingDown needs. This alert names
      # a job for one day after its last target disappeared. If there is no Ticketing job at all, it fires without a job label.
      - alert: TicketingTargetsMissing
        expr: |
          (group by (job) (last_over_time(up{job=~"ticketing.*"}[1d])) unless on (job) up{job=~"ticketing.*"})
          or on () absent(up{job=~"ticketing.*"})
        for: 2m
        labels: {severity: critical}
        annotations:
          summary: 'Prometheus knows no server of {{ or $labels.job "Ticketing" }}. Check the servers and their service discovery.'

      - alert: TicketingNoLeader
        expr: max by (job) (ticketing_cluster_role{role="leader"}) == 0
        for: 30s
        labels: {severity: critical}
        annotations:
          summary: '{{ $labels.job }} has no leader and grants no locks. Bring a majority of its nodes back.'

      - alert: TicketingNodeAway
        expr: up{job=~"ticketing.*"} == 0 and on (job) up == 1
        for: 2m
        labels: {severity: warning}
        annotations:
          summary: '{{ $labels.instance }} does not answer Prometheus. Start it before another node is lost.'

      # Uses the leader's count of voters, because a node that Prometheus reaches may still be cut off from the other nodes.
      - alert: TicketingVoterMissing
        expr: |
          max by (job) (
            (ticketing_cluster_members - ticketing_cluster_voters)
            and on (job, instance) ticketing_cluster_role{role="leader"} == 1
          ) > 0
        for: 2m
        labels: {severity: warning}
        annotations:
          summary: 'Not all nodes of {{ $labels.job }} vote. Run "ticketing members list" to see which do not.'

      - alert: TicketingNotReady
        expr: ticketing_ready == 0
        for: 2m
        labels: {severity: warning}
        annotations:
          summary: '{{ $labels.instance }} is not ready. Its /health/ready endpoint gives the reason.'

      # Uses "unless" instead of a comparison, so that the alert also fires if there were no waits in the earlier period.
      - alert: TicketingWaitsGrowing
        expr: |
          job:ticketing_wait_seconds:mean5m > 1
          unless job:ticketing_wait_seconds:mean5m <= 2 * (
            sum by (job) (rate(ticketing_wait_seconds_sum[1h] offset 30m))
            / sum by (job) (rate(ticketing_wait_seconds_count[1h] offset 30m))
          )
        for: 10m
        labels: {severity: warning}
        annotations:
          summary: 'Waits at {{ $labels.job }} have doubled. See "ticketing keys --contended".'

      # Counts waiters, because wait times are recorded only when a wait ends, and waits behind a hanging holder may not end.
      - alert: TicketingQueuesGrowing
        expr: sum by (job) (ticketing_waiters) > 10 and sum by (job) (delta(ticketing_waiters[5m])) > 0
        for: 10m
        labels: {severity: warning}
        annotations:
          summary: 'More and more requests wait at {{ $labels.job }}. Look for a holder that hangs.'

      # Counts only requests that waited (row A4). A client that tries a lock without waiting (row A3) expects to be refused.
      - alert: TicketingWaitsTimingOut
        expr: |
          sum by (job) (rate(ticketing_refusals_total{row="A4"}[5m]))
          / sum by (job) (rate(ticketing_wait_seconds_count[5m])) > 0.1
        for: 10m
        labels: {severity: warning}
        annotations:
          summary: 'Over 10 % of the waits at {{ $labels.job }} end without the lock. Hold keys for less time, or wait longer.'

      - alert: TicketingAtLimit
        expr: sum by (job, limit) (rate(ticketing_busy_total[5m])) > 0
        for: 1m
        labels: {severity: warning}
        annotations:
          summary: '{{ $labels.job }} refuses requests at a limit. Find the client that causes the load, or raise the limit.'

      - alert: TicketingConnectionsRefused
        expr: sum by (job) (rate(ticketing_connections_refused_total[5m])) > 0
        for: 10m
        labels: {severity: warning}
        annotations:
          summary: '{{ $labels.job }} keeps refusing connections. Check the client token and the limit of connections.'

      - alert: TicketingLeasesExpiring
        expr: sum by (job) (rate(ticketing_expiries_total[5m])) / sum by (job) (rate(ticketing_grants_total[5m])) > 0.05
        for: 10m
        labels: {severity: warning}
        annotations:
          summary: 'Over 5 % of the locks at {{ $labels.job }} expire. Look for clients that die or outlast their leases.'

      - alert: TicketingDiskLow
        expr: ticketing_cluster_disk_free_bytes < 2 ^ 30
        for: 2m
        labels: {severity: critical}
        annotations:
          summary: '{{ $labels.instance }} has less than 1 GiB left and stops when its disk is full. Free some disk space.'

      - alert: TicketingDiskSlow
        expr: quantile_over_time(0.5, ticketing_cluster_flush_seconds[5m]) > 0.1
        for: 5m
        labels: {severity: warning}
        annotations:
          summary: 'Flushes at {{ $labels.instance }} take over 100 ms. Move its data directory to a separate disk.'

      - alert: TicketingCertificateExpiring
        expr: ticketing_certificate_expiry_timestamp_seconds - time() < 14 * 86400
        for: 5m
        labels: {severity: warning}
        annotations:
          summary: 'A certificate of {{ $labels.instance }} expires in less than 14 days. Renew it.'
