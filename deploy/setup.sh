#!/bin/sh
# Install what the Makefile's targets need: Python, the locked packages, MongoDB, RabbitMQ, nginx.
# Needs only Python 3.11 or later: no root, pip, ensurepip or compiler. Never prompts.
#   setup.sh run               leaves each module to be compiled at its first import
#   setup.sh bench             uses a separate environment, var/bench, with the tools to compare against
#   setup.sh browser           also requires Chromium and a Chinese font, from apt-get if permitted
#   setup.sh faults            as root, also iproute2 and nftables, to cut off test hosts
#   setup.sh arm               also requires qemu-user, from apt-get if permitted
#   setup.sh docs              only the tools that build the manual's site, in var/docs
#   setup.sh command           only what the `kindhours` command needs: no servers or test tools
# Follows the mirror settings of uv, pip and conda (docs/operate/offline.md).
set -eu
cd "$(dirname "$0")/.."
log=var/setup.log
environment=.venv
groups="--extra local --extra sms"
[ -z "${OTEL_EXPORTER_OTLP_ENDPOINT:-}" ] || groups="$groups --extra traces"
compile=1
export UV_PYTHON_DOWNLOADS=never
if [ "${1:-}" = run ]; then
    compile=0 # compiling all 7,000 modules is most of the set-up, and a start imports few of them
elif [ "${1:-}" = bench ]; then
    environment=var/bench
    groups="$groups --group bench"
elif [ "${1:-}" = docs ]; then
    environment=var/docs
    groups="--only-group docs"
elif [ "${1:-}" = command ]; then
    groups="$groups --no-default-groups"
    export MONGO_URI="${MONGO_URI:-unused}" # the installer checks the processor, with its settings
fi

fail() {
    echo "$*" >&2
    exit 1
}

as_root() {
    if [ "$(id -u)" = 0 ]; then "$@"; else sudo -n "$@"; fi
}

may_install() {
    command -v apt-get >/dev/null && { [ "$(id -u)" = 0 ] || sudo -n true 2>/dev/null; }
}

install_packages() {
    echo "installing $* (apt-get, see $log)"
    { as_root apt-get update &&
        as_root env DEBIAN_FRONTEND=noninteractive \
            apt-get install -y --no-install-recommends "$@"; } </dev/null >>"$log" 2>&1 ||
        { tail -n 15 "$log" >&2; echo "apt-get could not install $*; see $log" >&2; }
}

works() {
    "$@" --version >/dev/null 2>&1
}

find_uv() {
    for uv in "${UV:-uv}" var/tools/bin/uv "$HOME/.local/bin/uv"; do
        if works "$uv"; then return 0; fi
    done
    return 1
}

# Set $python to an interpreter that can run deploy/bootstrap.py.
find_python() {
    for python in python3 python3.12 python3.11 python3.13 python3.14 python; do
        if "$python" -c 'import tomllib' 2>/dev/null; then return 0; fi
    done
    return 1
}

require_python() {
    find_python || fail "Kindhours needs Python 3.11 or later, and none is on the PATH."
}

check_system() {
    find_python || python=python3
    if works "$python"; then "$python" -m deploy.local.host; fi
}

install_uv() {
    require_python
    echo "installing uv into var/tools"
    "$python" -m deploy.bootstrap uv var/tools
    find_uv || fail "var/tools/bin/uv does not start. Is this folder mounted noexec?"
}

# A system with no Python that pyproject.toml allows gets 3.12 from conda-forge.
provide_python() {
    provided=$PWD/var/programs/python-3.12
    if [ ! -e "$provided/whole" ]; then
        require_python
        "$python" -m deploy.bootstrap py-rattler var/tools
        PYTHONPATH=var/tools "$python" -m deploy.local.programs python=3.12
    fi
    export UV_PYTHON="$provided/bin/python"
}

# Distributions build Python with profile-guided optimisation; pyenv's default build is slower.
prefer_distribution_python() {
    [ -z "${UV_PYTHON:-}" ] && [ ! -x "$environment/bin/python" ] || return 0
    for candidate in /usr/bin/python3.12 /usr/bin/python3.11; do
        if "$candidate" -c 'import ctypes, ssl, sys; assert sys.version_info[3] == "final"' 2>/dev/null; then
            export UV_PYTHON="$candidate"
            return 0
        fi
    done
}

synced() {
    stamp=$environment/.synced
    [ -x "$environment/bin/python" ] && [ -e "$stamp" ] &&
        [ -z "$(find pyproject.toml uv.lock -newer "$stamp")" ]
}

has_library() {
    /sbin/ldconfig -p | grep -q "$1 "
}

missing_browser_packages() {
    works curl || printf 'curl ' # the examples in docs/api/http.md are run
    .venv/bin/python -m deploy.local.chromium >/dev/null 2>&1 || printf 'chromium '
    has_library 'libatomic\.so\.1' || printf 'libatomic1 ' # Playwright's driver loads it
    [ -n "$(fc-list :lang=zh-cn 2>/dev/null)" ] || printf 'fontconfig fonts-wqy-microhei '
}

# Install the missing ones of the PROGRAM:PACKAGE pairs, for tests that run only as root.
install_test_hosts() {
    [ "$(id -u)" = 0 ] && may_install || return 0
    missing=
    for pair in "$@"; do
        command -v "${pair%:*}" >/dev/null || missing="$missing ${pair#*:}"
    done
    # shellcheck disable=SC2086 # a list of package names
    [ -z "$missing" ] || install_packages $missing
}

install_browser() {
    may_install || return 0
    missing=$(missing_browser_packages)
    # Faster than the full browser. Ubuntu has no such package.
    if grep -qsx ID=debian /etc/os-release && ! works chromium-headless-shell; then
        missing="$missing chromium-headless-shell"
    fi
    # shellcheck disable=SC2086 # a list of package names
    [ -z "$missing" ] || install_packages $missing
}

require_browser() {
    .venv/bin/python -m deploy.local.chromium >/dev/null
    missing=$(missing_browser_packages)
    [ -z "$missing" ] || fail "Packages are missing. Run: sudo apt-get install $missing"
}

# Install medici, a ledger used in the benchmarks. It is skipped without npm.
install_medici() {
    packages="medici@7.4.0 mongoose@8.24.10"
    stamp="$environment/medici/$packages"
    [ -e "$stamp" ] && return 0
    if ! { works npm && works node; }; then
        echo "npm is not installed: the bench leaves medici out"
        return 0
    fi
    echo "installing medici with npm"
    # shellcheck disable=SC2086 # a list of package names
    if npm install --prefix "$environment/medici" --no-save --no-audit --no-fund --ignore-scripts \
        $packages </dev/null >>"$log" 2>&1; then
        touch "$stamp"
    else
        echo "npm could not install medici (see $log): the bench leaves it out"
    fi
}

# Install ephios, a product that the benchmarks compare with, and its servers.
install_ephios() {
    requirements=tests/benchmarks/contenders/ephios-requirements.txt
    cmp -s "$requirements" var/ephios/installed && return 0
    echo "installing ephios into var/ephios"
    find_uv || install_uv
    rm -rf var/ephios
    if "$environment/bin/python" -m deploy.local.programs postgresql=18 redis-server=8 &&
        "$uv" venv --quiet --python "$environment/bin/python" var/ephios &&
        UV_DEFAULT_INDEX=$("$environment/bin/python" -m deploy.mirrors) \
            "$uv" pip sync --quiet --compile-bytecode --python var/ephios "$requirements" </dev/null; then
        cp "$requirements" var/ephios/installed
    else
        rm -rf var/ephios
        echo "ephios could not be installed: the other benchmarks can still run"
    fi
}

# Errors are held back until the end, so that Ctrl-C can drop those of the step that it interrupts.
errors=$(mktemp)
exec 3>&2 2>"$errors"
trap 'cat "$errors" >&3; rm -f "$errors"' EXIT
trap 'echo "Set-up was interrupted. Run the same command again to continue." >"$errors"; exit 130' INT
trap 'exit 1' HUP TERM

if ! synced; then
    check_system
    find_uv || install_uv
    if "$uv" python find --system >/dev/null 2>&1; then
        prefer_distribution_python
    else
        provide_python
    fi
    echo "installing the locked packages into $environment"
    works "$environment/bin/python" || "$uv" venv --quiet --clear "$environment"
    index=$("$environment/bin/python" -m deploy.mirrors)
    # shellcheck disable=SC2086 # a list of options
    UV_COMPILE_BYTECODE=$compile sh deploy/packages.sh "$uv" "$environment/bin/python" "$index" \
        $groups </dev/null
    [ "${1:-}" = command ] || touch "$environment/.synced"
fi
case ${1:-} in command | docs) exit 0 ;; esac

"$environment/bin/python" -m deploy.local.programs nginx mongodb rabbitmq-server
case ${1:-} in
    arm)
        if ! works qemu-aarch64 && may_install; then install_packages qemu-user; fi
        works qemu-aarch64 || fail "qemu-aarch64 is missing. Run: sudo apt-get install qemu-user"
        ;;
    bench)
        install_medici
        install_ephios
        ;;
    browser)
        install_browser
        require_browser
        install_test_hosts pebble:pebble ip:iproute2 certutil:libnss3-tools \
            /usr/lib/systemd/systemd:systemd tinyproxy:tinyproxy-bin
        ;;
    faults)
        install_test_hosts ip:iproute2 nft:nftables
        ;;
esac
