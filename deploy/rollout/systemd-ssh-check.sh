#!/bin/sh
# Checks that one version of the Debian package would start on one machine, for `evenkeel rollout --check`. It installs
# nothing, and the service keeps running. It needs SSH access without a prompt, as a user with sudo.
#
#   EVENKEEL_ROLLOUT_HOST      the machine
#   EVENKEEL_ROLLOUT_VERSION   the VERSION in evenkeel_VERSION_amd64.deb
#   PACKAGES                   the local directory that holds the package (default: the current one)
set -eu

package=${PACKAGES:-.}/evenkeel_${EVENKEEL_ROLLOUT_VERSION:?}_amd64.deb
if [ ! -r "$package" ]; then
  echo "systemd-ssh-check.sh: $package not found; set PACKAGES to its directory" >&2
  exit 1
fi

# The check gets the user and the variables of the service. /tmp may not allow programs to run.
# shellcheck disable=SC2016 # The remote shell expands the variables.
ssh -o BatchMode=yes -o ConnectTimeout=10 -- "${EVENKEEL_ROLLOUT_HOST:?}" '
  set -e
  copy=$(mktemp -d "${TMPDIR:-/var/tmp}/evenkeel.XXXXXX")
  trap "rm -rf $copy" EXIT
  cat >"$copy/package"
  dpkg --extract "$copy/package" "$copy/files"
  chmod go+x "$copy"
  sudo systemd-run --quiet --wait --pipe --collect --uid=evenkeel --working-directory=/var/lib/evenkeel \
    --property=EnvironmentFile=-/etc/default/evenkeel \
    --property="$(systemctl show evenkeel --property=Environment)" \
    "$copy/files/usr/lib/evenkeel/evenkeel" start --check --config /etc/evenkeel/evenkeel.properties
' <"$package"
