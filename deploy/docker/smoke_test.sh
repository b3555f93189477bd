#!/bin/sh
# Build and start docker-compose.yml with HTTPS, use it, recreate it, and remove it.
# Works on a copy with its own project name, images, secrets and ports, so an installation on the
# same machine is not affected. Needs Docker with Compose 2.24.4 or later, curl and openssl.
set -eu
root=$(cd "$(dirname "$0")/../.." && pwd)
project=kindhours-test-$$

fail() {
    echo "compose-test: $*" >&2
    exit 1
}

compose() {
    docker compose -p "$project" -f docker-compose.yml -f ports.yml --profile https "$@"
}

operator() {
    compose run --rm -T operator "$@"
}

clean_up() {
    status=$?
    if [ "$status" != 0 ]; then compose logs --tail 40 || true; fi
    compose down --volumes --rmi local || true
    docker image rm "$project" >/dev/null 2>&1 || true
    rm -rf "$copy"
    exit "$status"
}

request() {
    curl --fail --silent --show-error --noproxy '*' --max-time 30 --retry 6 \
        --cacert root.crt --connect-to "localhost:443:$https_address" "$@"
}

start() {
    compose up --detach --wait --wait-timeout 600 "$@"
    https_address=$(compose port caddy 443)
    # Read once: the same certificate authority must still be in use after a restart.
    [ -e root.crt ] || compose exec -T caddy cat /data/caddy/pki/authorities/local/root.crt >root.crt
    for service in volunteers activities hours notifications registers; do
        request "https://localhost/$service/readyz"
    done
    request --output /dev/null "http://$(compose port nginx 8080)/sign-in"
}

sign_in() {
    request https://localhost/api/v1/sessions --header 'Content-Type: application/json' \
        --data "{\"phone\": \"13805750001\", \"password\": \"$password\"}" |
        grep -q access_token || fail "the administrator cannot sign in"
}

for program in docker curl openssl; do
    command -v "$program" >/dev/null || fail "$program is not installed"
done
docker compose version >/dev/null 2>&1 || fail "Docker's Compose plugin is not installed"
docker info >/dev/null 2>&1 || fail "no Docker engine is running, or this user may not use it"

# Exported settings would override the test's own, and might point to real servers.
# shellcheck disable=SC2046 # a list of names
unset COMPOSE_ENV_FILES $(sed -En 's/^(# )?([A-Z_]+)=.*/\2/p' "$root/.env.example")
copy=$(mktemp -d)
cd "$root"
cp -R .dockerignore .env.example docker-compose.yml pyproject.toml uv.lock \
    deploy docs services shared "$copy"
cd "$copy"
chmod -R a+rX deploy
trap clean_up EXIT
trap 'exit 130' INT TERM
sh deploy/docker/make_env.sh >.env
printf '%s\n' PUBLIC_URL=https://localhost TRUSTED_PROXIES=0.0.0.0/0 >>.env
cat >ports.yml <<'YAML'
services:
  nginx: {ports: !override ["127.0.0.1::8080"]}
  caddy: {ports: !override ["127.0.0.1::443"]}
YAML

start --build
operator --help >/dev/null # imports every command
setup_link=$(operator setup-link)
request --location --cookie-jar cookies "$setup_link" | grep 'name="federation"' >/dev/null ||
    fail "the set-up link does not open its form"

password=$(openssl rand -hex 12)
passwords=$(printf "\"%s\": \"$password\"," administrator coordinator organiser volunteer)
compose run --rm -T -e "FIRST_PASSWORDS={${passwords%,}}" operator first-people >/dev/null
sign_in
operator backup - >test.kindhours
operator restore --check - <test.kindhours

compose down
start
sign_in
operator verify
echo "compose-test: passed"
