#!/bin/sh
# Runs the node whose folder `busbar init` made, as a container or a service does:
#   start.sh DIR
# BUSBAR_PASSWORD_FILE names a file whose first line is the password of the node's key.
set -eu
dir=${1:?give the folder of a node}
if [ -n "${BUSBAR_PASSWORD_FILE:-}" ]; then
  BUSBAR_PASSWORD=$(head -n 1 "$BUSBAR_PASSWORD_FILE")
  export BUSBAR_PASSWORD
fi
# Else each thread keeps for itself the memory that it once needed.
export MALLOC_ARENA_MAX="${MALLOC_ARENA_MAX:-2}"
exec busbar start --config "$dir/node.toml"
