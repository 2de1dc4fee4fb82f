title: 14. The leader fails
explain: Three nodes keep the same log. The leader decides, and a decision is committed once two nodes have stored it.
summary: Holder and token survive a failover, and no lease ends early. The queue is lost, so waiting clients must ask again.
nodes: 3
actors: [ada, ben]
steps:
  - acquire: account
    by: ada
    node: 0
    lease: 30
    expect: A1 granted ada
    ask: Ada asks the leader for the key, with a lease of 30 s. What must happen before it answers?
    say: The leader sends the grant to the followers. Ada gets token 1 only when a majority has stored it.
  - acquire: account
    by: ben
    node: 0
    wait: 60
    lease: 30
    expect: A4 queued ben
    ask: Ben asks too, and has to wait. Do the followers hear of that?
    say: No. The log records who holds a key. The queue is only in the leader's memory.
  - crash: 0
    ask: The leader crashes. What do Ada and Ben lose?
    say: Ben loses his place in the queue. Ada keeps the key, because the other nodes have stored her grant.
  - pass: 1
    ask: Two of three nodes are left. Can they go on?
    say: Yes, two are a majority. Node 1 gets the vote of node 2, and leads in term 2.
  - acquire: account
    by: ben
    node: 2
    wait: 60
    lease: 30
    ask: Ben's connection broke, so he asks again, at node 2. What does a follower answer?
    say: A follower decides nothing. It tells Ben that node 1 is the leader.
  - acquire: account
    by: ben
    node: 1
    wait: 60
    lease: 30
    expect: A4 queued ben
    ask: Ben asks node 1, which has never talked to Ada. Does he get the key?
    say: No. Node 1 knows from the log that Ada holds it with token 1. Ben joins a new queue.
  - pass: 28
    ask: Ada works for another 28 s. Can the failover have shortened her lease?
    say: No. Node 1 counts the 30 s on its own clock, from when it learned of the grant. A failover can make a lease end late, but never early.
  - pass: 1
    expect: [EXPIRY expired ada, A4 granted ben]
    ask: Ada's last second passes, and the new leader makes its first grant. Which token does Ben get?
    say: Ben gets token 2. A new leader continues above the highest token in the log, so fencing still works.
  - restart: 0
    ask: Node 0 starts again, and its disk says that Ada holds the key. Does that do harm?
    say: No. It returns as a follower, and the leader sends it the entries that it has missed.
