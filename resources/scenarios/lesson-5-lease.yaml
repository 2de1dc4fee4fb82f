title: 5. When the holder crashes
explain: Ada and Ben share the printer. Ada will not finish her job.
summary: The lease frees the key of a dead holder. The longer it is, the longer the others wait.
rows: [EXPIRY, A4]
actors: [ada, ben]
steps:
  - acquire: printer
    by: ada
    lease: 10
    expect: A1 granted ada
    ask: Ada asks for the key with a lease of 10 s. What does she get?
    say: She gets the key with token 1, and her lease begins.
  - acquire: printer
    by: ben
    wait: 60
    lease: 30
    expect: A4 queued ben
    ask: Ben asks too, and would wait up to 60 s. What does he hear?
    say: He hears nothing yet. His request is in the queue, and his call blocks.
  - disconnect: ada
    ask: Ada crashes, and her connection closes. Is the key free?
    say: No. The server cannot tell a crash from a broken network, so Ada may still be printing.
  - await: ben
    expect: [EXPIRY expired ada, A4 granted ben]
    ask: Ada never comes back. When does Ben get a reply, and which one?
    say: After 10 s Ada's lease ends, and Ben gets the key with token 2.
