title: 4. How long to wait?
explain: Ada has a long job. Each of the others says how long they would wait.
summary: An acquire can fail. A program needs a plan for when it does not get the key.
rows: [A4]
actors: [ada, ben, cem]
steps:
  - acquire: printer
    by: ada
    lease: 30
    expect: A1 granted ada
    ask: Ada asks for the free key, with a lease of 30 s. What does the reply contain?
    say: It contains token 1, the number of this grant. Ada now holds the key.
  - acquire: printer
    by: cem
    wait: 5
    lease: 30
    expect: A4 queued cem
    ask: Cem would wait 5 s, less than Ada's lease. Does his request time out at once?
    say: No, Cem is queued. Ada might release early.
  - acquire: printer
    by: ben
    wait: 60
    lease: 30
    expect: A4 queued ben
    ask: Ben asks too, and would wait up to 60 s. What does he hear?
    say: He hears nothing yet. His request is in the queue, and his call blocks.
  - pass: 8
    expect: A4 timed-out cem
    ask: 8 s go by. Who is in the queue then?
    say: Only Ben is. Cem's request timed out after 5 s, and the server told him so.
