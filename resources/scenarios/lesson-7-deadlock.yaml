title: 7. Two keys
explain: Ada transfers money from account a to b, and Ben from b to a. A transfer needs the keys of both accounts.
summary: A deadlock is a cycle of holders that wait. Let every program ask for its keys as one set, or let all use the same order.
rows: [A1, A4, R1]
actors: [ada, ben]
steps:
  - acquire: account:a
    by: ada
    expect: A1 granted ada
    ask: Ada asks for key a. Can she start her transfer then?
    say: No. She holds a, but she also needs b.
  - acquire: account:b
    by: ben
    expect: A1 granted ben
    ask: Ben asks for key b. Does he get it?
    say: Yes. The key was free, and the server does not know Ada's plan.
  - acquire: account:b
    by: ada
    wait: 10
    expect: A4 queued ada
    ask: Ada asks for b, and would wait 10 s. What happens to her key a?
    say: She keeps a while she waits for b.
  - acquire: account:a
    by: ben
    wait: 20
    expect: A4 queued ben
    ask: Ben asks for a, and would wait 20 s. Who can go on?
    say: Nobody can. Each waits for the key that the other holds. This is a deadlock.
  - await: ada
    expect: A4 timed-out ada
    ask: Time passes. What happens first?
    say: Ada's request times out after 10 s. The server does not look for deadlocks; it only ends waits and leases.
  - release: account:a
    by: ada
    expect: [R1 released ada, A4 granted ben]
    ask: Ben is still waiting. What should Ada do?
    say: She releases a. Now Ben holds both keys and can make his transfer.
  - acquire: [account:a, account:b]
    by: ada
    wait: 30
    expect: A4 queued ada
    ask: Ada now asks for a and b in one request, as a key set. Where does she wait?
    say: Her one request stands in both queues.
  - release: account:a
    by: ben
    expect: R1 released ben
    ask: Ben is done and releases a first. Does Ada get it?
    say: Not yet. It is reserved for her, but a set is granted whole or not at all.
  - release: account:b
    by: ben
    expect: [R1 released ben, A4 granted ada]
    ask: Ben releases b. How many tokens does Ada get?
    say: She gets one, token 4, for both keys.
  - acquire: [account:b, account:a]
    by: ben
    wait: 30
    expect: A4 queued ben
    ask: For his next transfer, Ben asks for the set of b and a. Can there be a deadlock again?
    say: No. Ben holds nothing while he waits, and Ada has all that she needs.
