#!/usr/bin/env bash
set -euo pipefail
cd "$(dirname "$0")"

ready=$(mktemp)
evenkeel start --port 0 --in-memory --init ../tables --exit-with-parent --ready-file "$ready" >/dev/null &
until [[ -s $ready ]]; do kill -0 $!; sleep 0.1; done
AWS_ENDPOINT_URL_DYNAMODB=$(<"$ready") go test -count=1 -vet=off
