# The comments say what each fault finds.
thorough: true   # Afterwards, give each pattern of keys its faults and stalls, lose a reply, and kill each node.
faults:
  # A holder that stalls past its lease, and then writes what it computed before.
  - fault: pause-client
    after: 3s
    on: second grant
  # A holder that trusts a grant which arrived late.
  - fault: end-lease
  # A client that works without the lock, gives up, or keeps its other locks.
  - fault: time-out
  - fault: busy
  # A client that fails if its release gets no reply.
  - fault: cut-connection
    on: release
  # A client that does not survive a leader which stops answering.
  - fault: pause
    node: leader
    after: 0s..1s
    for: 3s
