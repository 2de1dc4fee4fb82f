# Settings of a Ticketing server. Flags and the environment count before this file.
# To set one, remove the # before it and before its section. Words in capitals stand for
# your own value; other values are the defaults. A relative path starts at this file's folder.
# Try it with: ticketing serve --config FILE --check

# A client port; may be repeated. A node of a cluster listens at its address among the peers.
#listen: 0.3=127.0.0.1:5225

# The observer port; unless named, the first client port + 100, on loopback.
#observer: HOST:PORT

# Serve Prometheus metrics and health here, in plain HTTP; a port alone is on loopback.
#metrics: off

# Keep the locks in this directory, so that they outlast a restart.
#data-dir: DIR

# Give a single server a data directory in the user's state directory, unless one is named; a node always has one.
# Under systemd the locks are then kept in /var/lib/ticketing/single.
keep-locks: on

# Count fencing tokens 1, 2, 3 instead of from the time of day; they repeat when the server forgets its locks.
#consecutive-tokens: off

# A file that holds the client token, in place of TICKETING_CLIENT_TOKEN.
#client-token-file: FILE

# A file that holds the observer token, in place of TICKETING_OBSERVER_TOKEN.
#observer-token-file: FILE

# Log at the level debug, whatever level is named.
#debug: off

#limits:
  # Places in one key's wait queue.
  #waiters-per-key: 16384

  # Places in all wait queues.
  #waiters: 262144

  # Registered keys.
  #keys: 1000000

  # Client connections; one more is closed.
  #connections: 10000

  # Requests of one connection that wait for their reply.
  #pipelined-per-connection: 32768

#history:
  # Keep the history for consoles in this directory too, where it outlasts a restart; one for each node.
  #dir: DIR

  # The most MiB of history in that directory.
  #size: 1024

  # The most MiB of history in memory; 0 keeps no history.
  #memory: 64

  # History older than this is deleted.
  #age: 24h

  # The most events a second that go into the history; the others are counted as missed.
  #rate: 12000

#tls:
  # A certificate chain in PEM form: a server then speaks TLS, and nodes show it to each other.
  #certificate: FILE

  # The certificate's private key in PEM form, unless it is in the certificate's file.
  #key: FILE

#cluster:
  # This node's client address, as it stands among the peers.
  #self: HOST:PORT

  # The client addresses of all 3 or 5 nodes in slot order; again for each wire, which is 0.3 unless named.
  #peers: WIRE=HOST:PORT,...

  # Where the nodes' logs listen, in slot order; unless named, at the first wire's client ports + 200.
  #raft: HOST:PORT,...

  # Where this node's raft port listens, if not at the address that the other nodes use, as behind NAT.
  #raft-listen: HOST:PORT

  # Nodes' logs speak TLS, and trust certificates of the authorities in this PEM file alone.
  #raft-tls-ca: FILE

  # Only bounds the election time-out, to at least twice this; heartbeats come at half of that time-out.
  #heartbeat-ms: 100

  # After how many ms without a leader a node stands for election; unless named, at least three heartbeats.
  #election-timeout-ms: 300..600
