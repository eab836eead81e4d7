#!/bin/sh
# Makes a community: a centre, a standby and four validators, each with a folder that start.sh runs,
# and one genesis file for all. Whoever runs it holds every key. Where the nodes belong to several
# people, each runs `busbar init` and hands over the public key alone.
#   community.sh DIR [NETWORK]     the nodes have the addresses NETWORK.11 to NETWORK.16
# Each is then run with: start.sh DIR/centre, DIR/standby, DIR/validator-1 and so on.
# BUSBAR_PASSWORD_FILE names a file whose first line becomes the password of all keys.
set -eu
dir=${1:?give a folder for the community}
network=${2:-172.30.84}
password=${BUSBAR_PASSWORD_FILE:?set it to a file that holds the password for the keys}
genesis=$dir/genesis.json

fail() {
  echo "community.sh: $1" >&2
  exit 1
}
command -v busbar >/dev/null ||
  fail 'the command busbar was not found: install it first (docs/install.md)'
for file in genesis.json grid.json centre/node.toml; do
  [ ! -e "$dir/$file" ] ||
    fail "$dir already has nodes: start them with start.sh, or choose another folder"
done

# Makes the folder of a node, and prints its public key. A pipe would hide that init failed.
node() {
  made=$(busbar init "$dir/$1" --name "$1" --role "${1%%-*}" --listen "$(address "$2")" \
    --rpc-port "$(rpc_port "$2")" --password-file "$password" --json) || exit 1
  echo "$made" | key
}
# Nodes on loopback addresses share one machine: each has a port of its own.
rpc_port() {
  first=${BUSBAR_RPC_PORT:-9100}
  case $network in
    127.*) [ "$first" = 0 ] && echo 0 || echo $((first + $1 - 11)) ;;
    *) echo "$first" ;;
  esac
}
address() { echo "/ip4/$network.$1/tcp/9000"; }
key() { sed -n 's/.*"publicKey": *"\([0-9a-f]*\)".*/\1/p'; }

centre=$(node centre 11)
standby=$(node standby 12)
grid=$(busbar keys new "$dir/grid.json" --password-file "$password" --json | key)
busbar genesis new "$genesis" --name "${BUSBAR_NAME:-community}" \
  --currency "${BUSBAR_CURRENCY:-EUR}" --centre "$centre" \
  --centre-address "$(address 11)" --standby "$standby" --standby-address "$(address 12)" \
  --grid "$grid" --feed-in "${BUSBAR_FEED_IN:-0.08}" --retail "${BUSBAR_RETAIL:-0.30}"
for i in 1 2 3 4; do
  public=$(node "validator-$i" $((12 + i)))
  busbar genesis add-validator "$genesis" --name "validator-$i" --organisation "validator-$i" \
    --public-key "$public" --address "$(address $((12 + i)))"
done
for name in centre standby validator-1 validator-2 validator-3 validator-4; do
  cp "$genesis" "$dir/$name/genesis.json"
done
busbar genesis check "$genesis"
