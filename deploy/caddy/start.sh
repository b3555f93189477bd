#!/bin/sh
# Start Caddy, unless the settings would leave HTTPS broken or open to bypassing.
set -eu

fail() {
    echo "The https profile needs $* (docs/operate/containers.md)." >&2
    exit 1
}

export PUBLIC_URL="${PUBLIC_URL%/}"
echo "$PUBLIC_URL" | grep -Eq '^https://[^/: ]+$' ||
    fail "PUBLIC_URL=https://your.domain, without a port or path"
[ "$TRUSTED_PROXIES" != 0.0.0.0/32 ] ||
    fail "TRUSTED_PROXIES=0.0.0.0/0, or all visitors share one rate limit"
[ "$HTTP_ADDRESS" = 127.0.0.1 ] ||
    fail "HTTP_ADDRESS=127.0.0.1, or visitors can reach nginx directly"
exec caddy run --config "$(dirname "$0")/Caddyfile"
