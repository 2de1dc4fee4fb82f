# An Alertmanager for the rules in alerts.yml. Replace the webhooks with your pager or chat. See docs/monitoring.md.
route:
  receiver: operators
  group_by: [job, team, severity]
  group_wait: 15s
  group_interval: 30s
  routes:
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

inhibit_rules:
  # A cluster without a leader is one incident, so the warnings about its nodes wait until it has a leader again.
  - source_matchers: ['alertname="TicketingNoLeader"']
    target_matchers: ['alertname=~"Ticketing(NodeAway|NotReady)"']
    equal: [job]
