# Settings of a Ticketing server. Flags and environment variables override this file.
# To use a setting, remove the # before it and before its section. Replace words in capitals with
# your own values; all other values are the defaults. Paths are relative to this file's folder.
# Check this file with: ticketing serve --config FILE --check

# Listen for clients of this wire at this address; may be repeated. By default, a cluster node listens at its own address in the list of peers.
#listen: 0.3=127.0.0.1:5225

# The read-only port for consoles and other observers. The default is the first client port + 100, on loopback.
#observer: HOST:PORT

# Serve Prometheus metrics and health checks at this address, over plain HTTP. A port without a host listens on loopback.
#metrics: off

# Keep the locks, the history and the journal in this directory instead of in the user's state directory. Every reply then waits for the disk.
#data-dir: DIR

# Make every reply of a single server wait for the disk, so that it need not pause after a crash. By default, only leases above a minute wait. Off keeps the locks only in memory, unless a data directory is set.
# Under systemd the locks are then kept in /var/lib/ticketing/single.
keep-locks: on

# Number fencing tokens 1, 2, 3 instead of starting from the current time. Tokens then repeat if the server loses its locks.
#consecutive-tokens: off

# Read the client token from this file instead of from TICKETING_CLIENT_TOKEN.
#client-token-file: FILE

# Accept the client tokens in this directory, one in each file and named after it. Changes take effect without a restart.
#client-tokens-dir: DIR

# Read the observer token from this file instead of from TICKETING_OBSERVER_TOKEN.
#observer-token-file: FILE

# Read the monitor token from this file instead of from TICKETING_MONITOR_TOKEN.
#monitor-token-file: FILE

# Run the built-in monitor, which keeps the diagnosis and the incidents in the journal. It needs the observer port.
#monitor: on

# A table of names in YAML or CSV for the built-in monitor. Changes take effect without a restart.
#names: FILE

# Log at debug level, regardless of the configured log level.
#debug: off

#limits:
  # The maximum number of waiters for one key.
  #waiters-per-key: 16384

  # The maximum number of waiters for all keys together.
  #waiters: 262144

  # The maximum number of keys in the lock table.
  #keys: 1000000

  # The number of client connections that may stay. Up to 256 more are served briefly, so that an operator can still get in.
  #connections: 10000

  # The maximum number of unanswered requests on one connection.
  #pipelined-per-connection: 32768

history:
  # Write the history that consoles go back to, and the journal, into this directory, which no other server may use. The default is the folder history in the data directory. Off keeps both only in memory.
  # Under systemd the server can write only below /var/lib/ticketing.
  dir: /var/lib/ticketing/history

  # The maximum size of the history on disk, in MiB, without the journal.
  #size: 1024

  # The maximum size of the history in memory, in MiB. 0 turns the history off.
  #memory: 64

  # Delete history that is older than this.
  #age: 24h

  # The maximum number of events per second that the history stores. Further events are counted as missed.
  #rate: 12000

#tls:
  # A certificate chain in PEM format. It turns on TLS for the client and observer ports, and identifies the node if the raft port uses TLS.
  #certificate: FILE

  # The certificate's private key in PEM format. Not needed if the certificate file contains the key.
  #key: FILE

#cluster:
  # This node's client address, exactly as it appears in the list of peers.
  #self: HOST:PORT

  # The client addresses of all 3 or 5 nodes, in the same order on every node; a node's index is its slot. Repeat it for each wire (default: 0.3).
  #peers: WIRE=HOST:PORT,...

  # The raft addresses that the nodes use to reach each other, in the order of the peers. The default is the first wire's client ports + 200.
  #raft: HOST:PORT,...

  # The address that this node's raft port binds to, if it differs from the address that the other nodes use, for example behind NAT.
  #raft-listen: HOST:PORT

  # Use mutual TLS on the raft port, and trust only the certificate authorities in this PEM file.
  #raft-tls-ca: FILE

  # Only sets a lower limit for the election timeout, of twice this value. Heartbeats are sent at half of the minimum election timeout.
  #heartbeat-ms: 100

  # How many milliseconds a follower waits without hearing from a leader before it starts an election. A slow cluster waits longer by itself. The default is at least three times the heartbeat setting.
  #election-timeout-ms: 300..600
