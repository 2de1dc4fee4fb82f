title: 2. Borrowed time
explain: >
  The bank has bought a lock, and no order of steps can beat it. But now you can pause a program, as a garbage
  collector does, and let time pass.
hint: Pause Ada after she has read the balance. Her lease of 10 s does not pause with her.
summary: >
  The lease ended during the pause, and the server gave the key to the other program. The paused program noticed
  nothing and went on without the lock.
goal: lost-update
faults: [pause]
resources:
  balance: {value: 100, fencing: off}
programs:
  ada:
    - acquire: account
      lease: 10
    - read: balance
    - write: balance
      add: 10
    - release: account
  ben:
    - acquire: account
      lease: 10
    - read: balance
    - write: balance
      add: 20
    - release: account
