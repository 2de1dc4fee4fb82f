# The faults that break most applications. The comments say what each one finds.
faults:
  # A holder that stalls past its lease, and then writes what it computed before.
  - fault: pause-client
    on: fourth grant
  # A holder that trusts a grant which arrived late.
  - fault: end-lease
    on: third grant
  # A client that fails if its release gets no reply.
  - fault: cut-connection
    on: third release
  # A client that does not survive a grant that it never saw, or a failover.
  - fault: lose-reply
    on: second grant
  - fault: sigkill
    node: leader
    after: 0.5s..1.5s
    for: 2s
  # A second stall, so that one lucky moment does not let a wrong application pass.
  - fault: pause-client
    on: third grant
  # A client that stays with a leader which no longer answers.
  - fault: pause
    node: leader
    after: 0.5s..1.5s
    for: 3s
