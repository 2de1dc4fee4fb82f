# The monitor's table of names, which gives each alert its team. See docs/names.md. Replace this example with your services.
- service: billing
  prefix: ["payment:", "invoice:"]
  team: Payments
