#!/bin/sh
# Restarts one storage node of the Helm chart with another image tag, for `evenkeel rollout`. It returns once the
# container has been replaced. Running it again restarts nothing.
#
#   EVENKEEL_ROLLOUT_HOST      the node's host, POD.SERVICE.NAMESPACE.svc.DOMAIN
#   EVENKEEL_ROLLOUT_VERSION   the image tag to run
#   WAIT_SECONDS               how long to wait for the new container (default 600)
#
# The script changes the pod, not its StatefulSet. The pod keeps its machine and its volume, and a pod that Kubernetes
# recreates during the rollout runs the previous version. Afterwards, record the new version:
#
#   helm upgrade RELEASE CHART --reuse-values --set storage.updateStrategy=OnDelete --set-string image.tag=VERSION
set -eu

host=${EVENKEEL_ROLLOUT_HOST:?}
version=${EVENKEEL_ROLLOUT_VERSION:?}

fail() {
  echo "kubectl.sh: $*" >&2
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

readonly spec='.spec.containers[?(@.name=="evenkeel")]'
readonly status='.status.containerStatuses[?(@.name=="evenkeel")]'
# This annotation names the container that must be replaced, so that a second run waits for the same event.
readonly annotation=evenkeel-replaced-container

while :; do
  state=$(kubectl --namespace "$namespace" --request-timeout 30s get pod "$pod" --ignore-not-found --output \
    "jsonpath={$spec.image}|{$status.containerID}|{.metadata.annotations.$annotation}|{.metadata.deletionTimestamp}")
  IFS='|' read -r image container replaced deleted <<END
$state
END
  wanted=${image%:*}:$version
  if [ -z "$image" ] || [ -n "$deleted" ]; then
    waiting='it is missing or terminating'
  elif [ "$image" != "$wanted" ]; then
    kubectl --namespace "$namespace" --request-timeout 30s patch pod "$pod" --patch "{
      \"metadata\": {\"annotations\": {\"$annotation\": \"$container\"}},
      \"spec\": {\"containers\": [{\"name\": \"evenkeel\", \"image\": \"$wanted\"}]}}"
    waiting="it does not run $wanted"
  elif [ -n "$container" ] && [ "$container" != "$replaced" ]; then
    echo "pod $pod has started $wanted"
    exit 0
  else
    waiting="it has not started $wanted"
  fi
  [ "$(date +%s)" -lt "$deadline" ] || fail "timed out waiting for pod $pod in namespace $namespace: $waiting"
  sleep 1
done
