#!/bin/sh
# Gives the add-on's folders and the serial ports to the user `node`, and runs Busbar as that user.
set -eu

# The Supervisor's watchdog is off by default, so the script restarts Busbar until it is stopped.
if [ "${1:-}" = --supervise ]; then
  shift
  child= is_stopping=
  trap 'is_stopping=yes; kill "$child" 2>/dev/null || true' TERM INT
  until [ "$is_stopping" ]; do
    entrypoint.sh "$@" &
    child=$!
    wait "$child" || true
    [ -z "$is_stopping" ] || break
    echo 'Busbar has stopped, and starts again in five seconds.' >&2
    sleep 5 &
    child=$!
    wait "$child" || true
  done
  # A signal ends `wait` at once, and Busbar still has to save its backup.
  wait
  exit 0
fi

# Only root can read the options. The Supervisor has checked each name against config.json.
if [ -f /data/options.json ]; then
  for name in $(node -p "(require('/data/options.json').allow_hosts ?? []).join(' ')"); do
    set -- "$@" --allow-host "$name"
  done
fi

# A restored backup, or a file copied over Samba, may belong to root.
find /data ! -user node ! -path /data/options.json -exec chown -h node: {} +
{ mkdir -p /share/busbar && find /share/busbar ! -user node -exec chown -h node: {} +; } 2>/dev/null ||
  echo 'The owner of /share/busbar stays as it is. If backups fail, let everybody write to it.' >&2

# The host decides which group owns a serial port, and its numbers differ from Debian's.
groups=$(id -G node | tr ' ' ,)
for device in /dev/ttyUSB* /dev/ttyACM* /dev/ttyAMA* /dev/ttyS*; do
  [ ! -c "$device" ] || groups=$groups,$(stat -c %g "$device")
done
HOME=~node
export HOME
exec setpriv --reuid node --regid node --groups "$groups" --no-new-privs sh "$0" --supervise "$@"
