# An Alertmanager for the rules in alerts.yml. Replace the webhooks with your pagers and your ticket system. See docs/monitoring.md.
route:
  receiver: operators
  # Each incident is a page of its own. The critical alerts about the servers have no subject, so an outage is one page too.
  group_by: [job, team, subject]
  group_wait: 15s
  group_interval: 30s
  routes:
    # Warnings wake nobody. Keep this route first, because an alert takes the first route that matches.
    - matchers: ['severity="warning"']
      receiver: tickets
      group_by: [job, team]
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
  # A cluster without a leader is one incident, so the warnings about its nodes wait until it has a leader again.
  - source_matchers: ['alertname="TicketingNoLeader"']
    target_matchers: ['alertname=~"Ticketing(NodeAway|NotReady)"']
    equal: [job]
