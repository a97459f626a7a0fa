# One container for local tests. It accepts any credentials, so its port is published only on this machine.
#
#   docker compose --file single.yaml up --wait
name: evenkeel

services:
  evenkeel:
    image: ${EVENKEEL_IMAGE:-evenkeel:0.7.0}
    environment:
      EVENKEEL_ALLOW_ANONYMOUS: "true"
    ports: ["127.0.0.1:8000:8000"]
    volumes: ["data:/data"]
    read_only: true
    tmpfs: [/tmp]
    cap_drop: [ALL]
    security_opt: ["no-new-privileges:true"]
    restart: unless-stopped

volumes:
  data:
