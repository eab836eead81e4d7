#!/bin/sh
# Makes the node of this machine, to be run by systemd, as root:
#   service.sh NAME ROLE [OPTION...]      roles and options are those of `busbar init`
#   service.sh --restore BACKUP            takes its folder and password from `busbar backup`
# Its folder is /var/lib/busbar/node. A password for its key is made up and kept in
# /etc/busbar/node.password, which only root reads. Its public key is written to NAME.json.
set -eu
name=${1:?give a name for the node}
role=${2:?give a role: centre, standby, validator or full}
shift 2
[ "$(id -u)" = 0 ] || { echo 'service.sh: run this script as root' >&2; exit 1; }
here=$(dirname "$(readlink -f "$0")")
folder=/var/lib/busbar/node
password=/etc/busbar/node.password

id busbar >/dev/null 2>&1 || useradd --system --home-dir /var/lib/busbar busbar
install -d -m 755 /var/lib/busbar
install -d -m 700 /etc/busbar
install -m 755 "$here/start.sh" /usr/local/bin/busbar-node
install -m 644 "$here/busbar@.service" /etc/systemd/system/
if [ "$name" = --restore ]; then
  [ ! -e "$folder" ] || { echo "$folder already exists" >&2; exit 1; }
  # Backups for releases up to 0.4.0 are made with tar.
  if tar -tzf "$role" var/lib/busbar/node >/dev/null 2>&1; then
    tar -C / -xzf "$role" var/lib/busbar/node etc/busbar
  else
    busbar restore "$role" --dir "$folder"
    [ ! -e "$folder/password" ] || install -m 600 "$folder/password" "$password"
    rm -f "$folder/password"
  fi
  chown -R busbar: "$folder"
  exit
fi
[ -e "$password" ] || (umask 077 && head -c 24 /dev/urandom | base64 >"$password")
busbar init "$folder" --name "$name" --role "$role" --password-file "$password" "$@"
chown -R busbar: "$folder"
busbar keys show "$folder/keys/node.json" --json >"$name.json"
echo "send $name.json to the person who creates the genesis file"
