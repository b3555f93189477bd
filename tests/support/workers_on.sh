#!/bin/sh
# Run the worker and fault tests on another Python, with the locked packages in a temporary folder.
#   workers_on.sh INTERPRETER [pytest options]
set -eu
interpreter=$(command -v "${1:-}") || {
    echo "Name an installed Python: make workers-test ON=python3.14" >&2
    exit 2
}
shift
environment=$(mktemp -d)
trap 'rm -rf "$environment"' EXIT
python=$environment/bin/python
.venv/bin/uv venv --quiet --no-project --python "$interpreter" "$environment"
sh deploy/packages.sh .venv/bin/uv "$python" "$("$python" -m deploy.mirrors)" --extra local --extra sms
"$python" -m pytest "$@" tests/faults \
    tests/integration/shared/background \
    tests/integration/shared/messaging \
    tests/integration/shared/observability
