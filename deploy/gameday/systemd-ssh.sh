#!/bin/sh
# Injects and undoes one fault on machines that run the Debian package, for `evenkeel gameday`. It needs SSH access
# without a prompt, as a user with sudo, and iptables. Read it and adapt it before you use it.
#
#   EVENKEEL_FAULT, EVENKEEL_FAULT_ACTION, EVENKEEL_FAULT_HOSTS, EVENKEEL_FAULT_ALL_HOSTS   set by the game day
#   ARCHIVE_HOST   the host of the S3-compatible archive, for lose-archive
#
# Every undo also succeeds if the fault was never injected.
set -eu

readonly ballast=/var/lib/evenkeel/gameday-ballast
hosts=${EVENKEEL_FAULT_HOSTS:-}

# Defines a fault that adds a firewall rule.
drop() {
  start="iptables -I $* -j DROP"
  undo="while iptables -C $* -j DROP 2>/dev/null; do iptables -D $* -j DROP || exit; done"
}

case ${EVENKEEL_FAULT:?} in
  power-off)
    # Resets the machine without syncing. The service starts again at boot.
    start='systemd-run --on-active=1 --timer-property=AccuracySec=100ms sh -c "echo b >/proc/sysrq-trigger"'
    ;;
  crash | lose-zone)
    start='systemctl kill --signal=KILL evenkeel && systemctl stop evenkeel'
    undo='systemctl start evenkeel'
    ;;
  freeze)
    start='systemctl kill --signal=STOP evenkeel'
    undo='! systemctl is-active --quiet evenkeel || systemctl kill --signal=CONT evenkeel'
    ;;
  cut-link)
    # The receiver drops the sender's packets.
    drop INPUT -s "${hosts% *}"
    hosts=${hosts#* }
    ;;
  fill-disk)
    start="fallocate --length \$((\$(df --output=avail --block-size=1 ${ballast%/*} | tail -n 1))) $ballast"
    undo="rm -f $ballast"
    ;;
  lose-archive)
    drop OUTPUT -d "${ARCHIVE_HOST:?}"
    hosts=$EVENKEEL_FAULT_ALL_HOSTS
    ;;
  *)
    echo "systemd-ssh.sh: unknown fault $EVENKEEL_FAULT" >&2
    exit 1
    ;;
esac

if [ "${EVENKEEL_FAULT_ACTION:?}" = start ]; then
  script=$start
else
  script=${undo:-}
fi
status=0
for host in ${script:+$hosts}; do
  printf '%s\n' "$script" | ssh -o BatchMode=yes -o ConnectTimeout=10 -- "$host" sudo sh || status=1
done
exit $status
