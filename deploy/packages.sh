#!/bin/sh
# Install the packages of ./uv.lock, checking each against the hash recorded there.
#   packages.sh UV PYTHON INDEX [options that select extras and groups]
# `uv sync` would take each file's address from the lock, and so ignore a mirror.
# WHEELS_FOLDER, WHEELS_PYTHON and WHEELS_PLATFORM install for another system than PYTHON's.
set -eu
uv=$1 python=$2 index=$3
shift 3
requirements=$(mktemp) build_tools=$(mktemp)
trap 'rm -f "$requirements" "$build_tools"' EXIT
# uv builds in its cache, where setuptools would take $ and braces in the path for variables, and
# a colon would split PATH. A temporary cache avoids both.
case $("$uv" cache dir) in *[\${}:]*) export UV_NO_CACHE=1 ;; esac
# Packages without a wheel are built here, with tools that are held to the lock too.
"$uv" export --frozen --quiet --python "$python" --no-emit-project --all-groups >"$build_tools"
"$uv" export --frozen --quiet --python "$python" --no-emit-project "$@" >"$requirements"
set -- --build-constraints "$build_tools" "$requirements"
[ -z "${WHEELS_FOLDER:-}" ] || set -- --target "$WHEELS_FOLDER" \
    --python-version "$WHEELS_PYTHON" --python-platform "$WHEELS_PLATFORM" "$@"
UV_DEFAULT_INDEX=$index "$uv" pip sync --quiet --require-hashes --python "$python" "$@"
