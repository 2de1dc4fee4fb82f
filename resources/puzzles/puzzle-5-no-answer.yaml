title: 5. No news is good news
explain: >
  The bank's new computers never pause, but you can drop their messages. Ada's customers hate to wait, so she carries
  on if the server is silent for 5 s.
hint: Drop Ada's acquire, and let time pass. What protects the balance now?
summary: >
  Ada took silence for a yes, and worked without the lock. A timeout says nothing about who holds the key. Without a
  grant, a program must try again or give up.
goal: lost-update
faults: [drop]
resources:
  balance: {value: 100, fencing: off}
programs:
  ada:
    - acquire: account
      lease: 10
      timeout: 5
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
