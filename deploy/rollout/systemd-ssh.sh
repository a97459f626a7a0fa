#!/bin/sh
# Installs one version of the Debian package on one machine, for `evenkeel rollout`. The package restarts the service.
# It needs SSH access without a prompt, as a user who can run dpkg with sudo.
#
#   EVENKEEL_ROLLOUT_HOST      the machine
#   EVENKEEL_ROLLOUT_VERSION   the VERSION in evenkeel_VERSION_amd64.deb
#   PACKAGES                   the local directory that holds both versions of the package (default: the current one)
set -eu

package=${PACKAGES:-.}/evenkeel_${EVENKEEL_ROLLOUT_VERSION:?}_amd64.deb
if [ ! -r "$package" ]; then
  echo "systemd-ssh.sh: $package not found; set PACKAGES to its directory" >&2
  exit 1
fi

# shellcheck disable=SC2016 # The remote shell expands the variable.
ssh -o BatchMode=yes -o ConnectTimeout=10 -- "${EVENKEEL_ROLLOUT_HOST:?}" '
  set -e
  file=$(mktemp)
  trap "rm -f $file" EXIT
  cat >"$file"
  sudo dpkg --force-confold --install "$file"
' <"$package"
