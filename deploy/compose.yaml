# A community on one machine: a centre, a standby and four validators, each in a container with an
# address, a folder and a key of its own. docs/operators/several-machines.md says how to start it.
name: busbar

x-node: &node
  image: busbar
  # It is built here; a registry may have something else by that name.
  pull_policy: never
  user: "${BUSBAR_USER:-1000:1000}"
  read_only: true
  tmpfs: [/tmp]
  cap_drop: [ALL]
  security_opt: ["no-new-privileges:true"]
  mem_limit: 1500m
  restart: unless-stopped
  stop_grace_period: 30s
  secrets: [password]
  environment:
    BUSBAR_PASSWORD_FILE: /run/secrets/password
    BUSBAR_RPC: http://127.0.0.1:9100

services:
  prepare:
    <<: *node
    pull_policy: build
    build:
      context: ..
      dockerfile: deploy/Containerfile
    profiles: [prepare]
    restart: "no"
    entrypoint: [community.sh, /community, "172.30.84"]
    environment:
      BUSBAR_PASSWORD_FILE: /run/secrets/password
      # From whoever starts it; community.sh has values for what is not given.
      BUSBAR_NAME:
      BUSBAR_CURRENCY:
      BUSBAR_FEED_IN:
      BUSBAR_RETAIL:
    volumes: ["./community:/community"]
    networks: [community]
  centre:
    <<: *node
    command: [/community/centre]
    volumes: ["./community/centre:/community/centre"]
    # For homes, from anywhere (docs/operators/ports.md).
    ports: ["${BUSBAR_HOMES_PORT:-9200}:9200"]
    networks: { community: { ipv4_address: 172.30.84.11 } }
  standby:
    <<: *node
    command: [/community/standby]
    volumes: ["./community/standby:/community/standby"]
    networks: { community: { ipv4_address: 172.30.84.12 } }
  validator-1:
    <<: *node
    command: [/community/validator-1]
    volumes: ["./community/validator-1:/community/validator-1"]
    networks: { community: { ipv4_address: 172.30.84.13 } }
  validator-2:
    <<: *node
    command: [/community/validator-2]
    volumes: ["./community/validator-2:/community/validator-2"]
    networks: { community: { ipv4_address: 172.30.84.14 } }
  validator-3:
    <<: *node
    command: [/community/validator-3]
    volumes: ["./community/validator-3:/community/validator-3"]
    networks: { community: { ipv4_address: 172.30.84.15 } }
  validator-4:
    <<: *node
    command: [/community/validator-4]
    volumes: ["./community/validator-4:/community/validator-4"]
    networks: { community: { ipv4_address: 172.30.84.16 } }

networks:
  community:
    ipam:
      config: [{ subnet: 172.30.84.0/24 }]

secrets:
  password:
    file: ./password
