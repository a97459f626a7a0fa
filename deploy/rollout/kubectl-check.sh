#!/bin/sh
# Checks that another image tag would start in one storage pod of the Helm chart, for `evenkeel rollout --check`. It
# runs that image in an ephemeral container, with the variables and volumes of the server, which keeps running.
#
#   EVENKEEL_ROLLOUT_HOST      the node's host, POD.SERVICE.NAMESPACE.svc.DOMAIN
#   EVENKEEL_ROLLOUT_VERSION   the image tag to check
#   WAIT_SECONDS               how long to wait for the result (default 600)
set -eu

host=${EVENKEEL_ROLLOUT_HOST:?}
version=${EVENKEEL_ROLLOUT_VERSION:?}

fail() {
  echo "kubectl-check.sh: $*" >&2
  exit 1
}

case $host in
  *.*.*.svc | *.*.*.svc.*) ;;
  *) fail "'$host' is not the host of a storage pod (POD.SERVICE.NAMESPACE.svc.DOMAIN)" ;;
esac
case $version in
  *[!A-Za-z0-9_.-]*) fail "'$version' is not a valid image tag" ;;
esac
pod=${host%%.*}
namespace=${host#*.*.}
namespace=${namespace%%.*}
deadline=$(($(date +%s) + ${WAIT_SECONDS:-600}))
container=check-$(date +%s)-$$

field() {
  kubectl --namespace "$namespace" --request-timeout 30s get pod "$pod" --output "jsonpath={$1}"
}

readonly spec='.spec.containers[?(@.name=="evenkeel")]'
image=$(field "$spec.image")
variables=$(field "$spec.env")
mounts=$(field "$spec.volumeMounts")
custom=$(mktemp)
trap 'rm -f "$custom"' EXIT
printf '{"env": %s, "volumeMounts": %s}\n' "$variables" "$mounts" >"$custom"
kubectl --namespace "$namespace" debug "$pod" --quiet --container "$container" --image "${image%:*}:$version" \
  --profile restricted --custom "$custom" -- evenkeel start --check

while :; do
  status=$(field ".status.ephemeralContainerStatuses[?(@.name==\"$container\")].state.terminated.exitCode")
  [ -z "$status" ] || break
  [ "$(date +%s)" -lt "$deadline" ] || fail "timed out waiting for container $container of pod $pod"
  sleep 1
done
kubectl --namespace "$namespace" logs "$pod" --container "$container" || true
exit "$status"
