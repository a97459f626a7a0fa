# A three-node cluster on one machine, for trying out failures. Each container acts as one zone.
#
#   export EVENKEEL_KEY_ID=admin EVENKEEL_KEY_SECRET=$(openssl rand -hex 20)
#   docker compose --file three-zones.yaml up --wait
#   docker compose --file three-zones.yaml exec node-1 evenkeel nodes
name: evenkeel-zones

x-node: &node
  image: ${EVENKEEL_IMAGE:-evenkeel:0.7.0}
  read_only: true
  tmpfs: [/tmp]
  cap_drop: [ALL]
  security_opt: ["no-new-privileges:true"]
  restart: unless-stopped

x-settings: &settings
  EVENKEEL_NODES: 1=a@node-1:9000,2=b@node-2:9000,3=c@node-3:9000
  EVENKEEL_LISTEN: 0.0.0.0:9000
  # The containers share a private network, and their ports are published only on this machine.
  EVENKEEL_ALLOW_PLAINTEXT: clients,nodes
  EVENKEEL_ARCHIVE: file:/archive
  EVENKEEL_HEAP: 512m
  EVENKEEL_INITIAL_KEY_ID: &id ${EVENKEEL_KEY_ID:?set it to an access key ID of 4 or more letters and digits}
  EVENKEEL_INITIAL_KEY_SECRET: &secret ${EVENKEEL_KEY_SECRET:?set it to a secret of 16 or more characters}
  # For CLI commands that you run in a container.
  AWS_ACCESS_KEY_ID: *id
  AWS_SECRET_ACCESS_KEY: *secret

services:
  node-1:
    <<: *node
    environment: {<<: *settings, EVENKEEL_NODE: "1"}
    ports: ["127.0.0.1:8001:8000"]
    volumes: ["data-1:/data", "archive:/archive"]
  node-2:
    <<: *node
    environment: {<<: *settings, EVENKEEL_NODE: "2"}
    ports: ["127.0.0.1:8002:8000"]
    volumes: ["data-2:/data", "archive:/archive"]
  node-3:
    <<: *node
    environment: {<<: *settings, EVENKEEL_NODE: "3"}
    ports: ["127.0.0.1:8003:8000"]
    volumes: ["data-3:/data", "archive:/archive"]

volumes:
  data-1:
  data-2:
  data-3:
  archive:
