#!/bin/bash
# Become the given mongod command in a container. It opens a file for each collection and index,
# and Compose's ulimits would stop it on an engine that allows fewer than they ask for.
ulimit -Sn 64000 2>/dev/null || ulimit -Sn hard
exec bash "$(dirname "$0")/redacted.sh" "$@"
