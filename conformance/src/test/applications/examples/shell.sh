#!/usr/bin/env bash
set -euo pipefail

ready=$(mktemp)
evenkeel start --port 0 --in-memory --exit-with-parent --ready-file "$ready" >/dev/null &
until [[ -s $ready ]]; do kill -0 $!; sleep 0.1; done
endpoint=$(<"$ready")

# Run your tests against $endpoint here.
curl --silent --fail "$endpoint/health"
