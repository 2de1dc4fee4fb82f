# An Alertmanager for the rules in alerts.yml. Replace the webhooks with your pagers and your ticket system. See docs/monitoring.md.
route:
  receiver: operators
  # A pager takes a group for one incident, and wakes nobody for an alert that joins it. So each alert is a group of its own.
  group_by: [job, alertname, kind, team, subject, instance]
  group_wait: 15s
  group_interval: 30s
  routes:
    # Warnings wake nobody. Keep this route first, because an alert takes the first route that matches.
    - matchers: ['severity="warning"']
      receiver: tickets
      group_by: [job, team]
    # One outage can raise several of these alerts, at once or in turn, so they share a page. Only a finding and a lock-out have a kind.
    - matchers: ['alertname=~"Ticketing(Down|TargetsMissing|NoLeader|Stalled|CriticalFinding)"', 'kind=~"|no-leader|unreachable"']
      group_by: [job]
    # The label "team" comes from the monitor's table of names.
    - matchers: ['team="Payments"']
      receiver: payments

receivers:
  - name: operators
    webhook_configs:
      - url: http://127.0.0.1:5001/operators
  - name: payments
    webhook_configs:
      - url: http://127.0.0.1:5001/payments
  - name: tickets
    webhook_configs:
      - url: http://127.0.0.1:5001/tickets

inhibit_rules:
  # An outage is one incident, so the warnings about its nodes wait until locks are granted again.
  - source_matchers: ['alertname=~"Ticketing(NoLeader|Stalled)"', 'kind=""']
    target_matchers: ['alertname=~"Ticketing(NodeAway|NotReady|DiskSlow)"']
    equal: [job]
  # What takes all servers away, or locks their clients out, often does the same to the monitor. It pages if it stays away afterwards.
  - source_matchers: ['alertname=~"Ticketing(Down|TargetsMissing|CertificateExpired)"']
    target_matchers: ['alertname="TicketingNotMonitored"']
    equal: [job]
