title: 13. A slow network
explain: Ada deposits 10 and Ben deposits 20, with fencing. Nobody is paused, and all clocks are right.
summary: A write that is sent in time can arrive too late. Only the storage can stop it, and reads must raise the highest token too.
rows: [EXPIRY]
actors: [ada, ben]
resources:
  balance: {value: 100, fencing: "on"}
steps:
  - acquire: account
    by: ada
    lease: 10
    expect: A1 granted ada
    ask: Ada asks for the key with a lease of 10 s. What does she get?
    say: She gets the key with token 1, and her lease begins.
  - acquire: account
    by: ben
    wait: 60
    lease: 30
    expect: A4 queued ben
    ask: Ben asks too, and would wait up to 60 s. What does he hear?
    say: He hears nothing yet. His request is in the queue, and his call blocks.
  - read: balance
    by: ada
    ask: Ada reads the balance and sends token 1 along. What does the storage remember?
    say: It remembers the highest token that it has seen, which is 1. Ada reads 100.
  - write: balance
    by: ada
    add: 10
    request: delayed
    ask: Ada sends 110 with 10 s of her lease left. Is it certain to arrive in time?
    say: No. A network can delay a message for any length of time, and it delays this one.
  - pass: 10
    expect: [EXPIRY expired ada, A4 granted ben]
    ask: 10 s go by. What happens to the key, and to Ada's write?
    say: Ben gets the key with token 2. The write is still on its way, and Ada cannot call it back.
  - read: balance
    by: ben
    ask: Ben reads with token 2. What changes in the storage?
    say: The highest token becomes 2. The balance is still 100.
  - deliver: ada
    expect: rejected
    ask: Ada's write arrives before Ben has written anything. What does the storage do?
    say: It rejects token 1, because Ben's read carried token 2. Ada knows that she has to start again.
  - write: balance
    by: ben
    add: 20
    expect: accepted
    ask: Ben writes 120. What would be different if only writes carried tokens?
    say: The storage would have accepted Ada's 110, and Ben's 120 would now erase a confirmed deposit.
