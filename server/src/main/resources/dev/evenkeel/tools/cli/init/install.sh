#!/bin/sh
# Installs this directory for the systemd service of the evenkeel or haproxy Debian package, and starts the service.
#
#   ./install [SSH_OPTION...] [USER@]HOST    on another machine, as root or as a user with passwordless sudo
#   sudo ./install                           on this machine
#
# On a node or router that is already installed, it replaces only certificates and keys, and does not restart the service.
# DESTDIR is a prefix for all installed paths.
set -eu
umask 077

here=$(dirname "$0")
root=${DESTDIR:-}

fail() {
  echo "install: $*" >&2
  exit 1
}

# Copies the certificates and keys to directory $1, for user $2.
install_tls() {
  mkdir -p "$1"
  chmod 755 "$1"
  [ -f "$here/tls/origin" ] || rm -f "$1/origin"
  for file in "$here"/tls/*; do
    cp "$file" "$1/.new"
    chown "$2:" "$1/.new"
    mv "$1/.new" "$1/${file##*/}"
  done
}

# Copies the encryption keys to file $1. Losing a key would lose backups, so that file stays if it has any other key.
install_keys() {
  [ -f "$here/archive.keys" ] || return 0
  if [ -f "$1" ]; then
    for id in $(tr -d '\0' <"$1" | grep -Eio '^[[:space:]]*[0-9a-f]{16}'); do
      grep -qi "$id" "$here/archive.keys" || return 1
    done
  fi
  # A caller that tests the result disables set -e.
  { cp "$here/archive.keys" "$1.new" && chown evenkeel: "$1.new" && mv "$1.new" "$1"; } || fail "cannot write $1"
}

# Prints each certificate in file $1 on one line.
certificates() {
  tr -d ' \t\r\n' <"$1" | grep -o 'BEGINCERTIFICATE-----[^-]*'
}

# Whether directory $1 belongs to this cluster. Each step of a CA replacement keeps one of the trusted CAs.
shares_ca() {
  [ -f "$1/ca.crt" ] && certificates "$here/tls/ca.crt" | grep -Fxq "$(certificates "$1/ca.crt")"
}

# Prints the ID in directory $1 that distinguishes clusters with the same CA. The cluster that created the CA has none.
origin() {
  [ ! -f "$1/origin" ] || cat "$1/origin"
}

install_server() {
  config=$root/etc/evenkeel/evenkeel.properties
  tls=$root/etc/evenkeel/tls
  keys=$root/etc/evenkeel/archive.keys
  [ -f "$config" ] || fail "$config not found; install the evenkeel package first"

  if grep -Eq '^[[:space:]]*(node|join)[[:space:]]*=' "$config"; then
    identity='^(node=|roles=router$)'
    if [ "$(grep -E "$identity" "$config")" != "$(grep -E "$identity" "$here/evenkeel.properties")" ] ||
      ! shares_ca "$tls" || [ "$(origin "$tls")" != "$(origin "$here/tls")" ]; then
      fail "$config belongs to another node or cluster; nothing was changed"
    fi
    install_tls "$tls" evenkeel
    echo "Replaced the certificates in $tls, and kept $config."
    install_keys "$keys" || echo "Kept $keys, because it has a key that this directory's archive.keys is missing."
    return
  fi

  install_keys "$keys" || fail "$keys has other encryption keys; save it elsewhere and delete it; nothing was changed"

  # The package's service has already put a single-process database in /var/lib/evenkeel itself.
  data=$(sed -n 's|^data-dir=${config-dir}/|data-dir=/var/lib/evenkeel/|; s|^data-dir=||p' "$here/evenkeel.properties")
  if [ -n "$data" ]; then
    mkdir -p "$root$data"
    chown evenkeel: "$root$data"
    if [ -d "$here/data/keys" ] && [ ! -e "$root$data/keys" ]; then
      cp -R "$here/data/keys" "$root$data/keys"
      chown -R evenkeel: "$root$data/keys"
    fi
  fi
  install_tls "$tls" evenkeel
  cp -p "$config" "$config.old"
  sed "s|^data-dir=.*|data-dir=$data|" "$here/evenkeel.properties" >"$config"
  systemctl restart evenkeel
  echo "Installed $config and started the service. To read its log, run: journalctl -u evenkeel"
}

install_balancer() {
  config=$root/etc/haproxy/haproxy.cfg
  tls=$root/etc/haproxy/evenkeel
  [ -f "$config" ] || fail "$config not found; install the haproxy package first"
  if grep -Eq '^[[:space:]]*(frontend|listen)[[:space:]]' "$config" && ! shares_ca "$tls"; then
    fail "$config defines other proxies, so add the contents of haproxy.cfg yourself; nothing was changed"
  fi
  install_tls "$tls" root
  cp -p "$config" "$config.old"
  # The file gets the proxy secret.
  chmod 600 "$config"
  sed -E 's/#((user|group) haproxy)/\1/; s| tls/| evenkeel/|' "$here/haproxy.cfg" >"$config"
  systemctl reload-or-restart haproxy
  echo "Installed $config and loaded it. To read the log, run: journalctl -u haproxy"
}

case ${1:-} in
  -h | --help) exec sed -n '2,8s/^# \{0,1\}//p' "$0" ;;
esac
[ ! -e "$here/data/evenkeel.format" ] ||
  fail "a node has already run in $here/data; start it with 'evenkeel start --config', or move its data yourself"

if [ $# -gt 0 ]; then
  tar -cf - -C "$here" . | ssh "$@" 'sh -c '\''
    set -e
    copy=$(mktemp -d)
    trap "rm -rf $copy" EXIT
    tar -xof - -C "$copy"
    if [ "$(id -u)" = 0 ]; then sh "$copy/install"; else sudo -n sh "$copy/install"; fi'\'
elif [ "$(id -u)" != 0 ]; then
  fail "pass the host to install on, or run this script as root on that host"
elif [ -f "$here/haproxy.cfg" ]; then
  install_balancer
else
  install_server
fi
