# A Ticketing cluster of three nodes on one machine, with its monitor. docs/containers.md explains how to create the files that it
# needs: .env, observer-token, and the folders client-tokens and names.
name: ticketing

# The monitor writes the journal with this token, which can change no lock. Without it, a node's built-in monitor writes.
x-monitor-token: &monitor-token
  TICKETING_MONITOR_TOKEN: ${TICKETING_MONITOR_TOKEN:-}

x-environment: &environment
  <<: *monitor-token
  cluster_peers: ticketing-0:5225,ticketing-1:5225,ticketing-2:5225
  TICKETING_IDENTITY_FINGERPRINT: ${TICKETING_IDENTITY_FINGERPRINT:?write 64 random hex digits into the file .env}
  TICKETING_CLIENT_TOKENS_DIR: /etc/ticketing/client-tokens
  TICKETING_OBSERVER_TOKEN_FILE: /run/secrets/observer-token
  TICKETING_METRICS: 0.0.0.0:9464
  # This is enough for the default limit of one million keys.
  JAVA_TOOL_OPTIONS: -Xmx1g

x-client-tokens: &client-tokens
  type: bind
  source: ./client-tokens
  target: /etc/ticketing/client-tokens
  read_only: true

x-container: &container
  image: ${TICKETING_IMAGE:-ticketing}
  secrets: [observer-token]
  restart: unless-stopped
  # The server gives itself 20 s to stop.
  stop_grace_period: 30s
  read_only: true
  tmpfs: [/tmp]
  cap_drop: [ALL]
  security_opt: ["no-new-privileges:true"]

# No node depends on another, because a new cluster becomes healthy only when all its nodes have started.
x-node: &node
  <<: *container
  command:
    - serve
    - --raft=raft-0:5425,raft-1:5425,raft-2:5425
    - --observer=0.0.0.0:5325
    - --data-dir=/var/lib/ticketing/data
    - --history=/var/lib/ticketing/history
  healthcheck:
    test: [CMD, ticketing-ready]
    interval: 2s
    timeout: 3s
    start_period: 5m

services:
  ticketing-0:
    <<: *node
    environment:
      <<: *environment
      cluster_self: ticketing-0:5225
    networks:
      default:
      raft:
        aliases: [raft-0]
    ports: ["127.0.0.1:5225:5225", "127.0.0.1:5325:5325", "127.0.0.1:9464:9464"]
    volumes: ["data-0:/var/lib/ticketing", *client-tokens]

  ticketing-1:
    <<: *node
    environment:
      <<: *environment
      cluster_self: ticketing-1:5225
    networks:
      default:
      raft:
        aliases: [raft-1]
    ports: ["127.0.0.1:5226:5225", "127.0.0.1:5326:5325", "127.0.0.1:9465:9464"]
    volumes: ["data-1:/var/lib/ticketing", *client-tokens]

  ticketing-2:
    <<: *node
    environment:
      <<: *environment
      cluster_self: ticketing-2:5225
    networks:
      default:
      raft:
        aliases: [raft-2]
    ports: ["127.0.0.1:5227:5225", "127.0.0.1:5327:5325", "127.0.0.1:9466:9464"]
    volumes: ["data-2:/var/lib/ticketing", *client-tokens]

  # Its port shows keys and client addresses without a password, to this machine and to the network "default".
  monitor:
    <<: *container
    command:
      - monitor
      - --server=ticketing-0:5225,ticketing-1:5225,ticketing-2:5225
      - --observer-token-file=/run/secrets/observer-token
      - --metrics=0.0.0.0:9474
      - --names=/etc/ticketing/names/names.yaml
      # A console on this machine reaches the nodes through their published ports.
      - --link=ticketing://127.0.0.1:5225,127.0.0.1:5226,127.0.0.1:5227
      - --json
    environment:
      <<: *monitor-token
      JAVA_TOOL_OPTIONS: -Xmx1g
    healthcheck:
      test: [CMD, ticketing-ready, "9474", /health/live]
      interval: 10s
      timeout: 3s
      start_period: 5m
    ports: ["127.0.0.1:9474:9474"]
    # If the file itself were mounted, the monitor would not see it change when an editor replaces it.
    volumes: ["./names:/etc/ticketing/names:ro"]

networks:
  default:
  # The raft ports have no password. They listen only in this network, which no other container should join.
  raft:
    internal: true

volumes:
  data-0:
  data-1:
  data-2:

secrets:
  observer-token:
    file: ./observer-token
