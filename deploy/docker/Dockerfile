# One image for all web and worker processes; the container's command selects which one runs.
FROM python:3.11-slim-bookworm AS tools
ARG PIP_INDEX_URL
WORKDIR /app
COPY uv.lock ./
COPY deploy deploy
RUN python -m deploy.bootstrap uv /tools

FROM python:3.11-slim-bookworm AS build
ARG PIP_INDEX_URL
WORKDIR /app
ENV UV_PYTHON_DOWNLOADS=never UV_COMPILE_BYTECODE=1 UV_LINK_MODE=copy UV_NO_CACHE=1
COPY --from=tools /tools/bin/uv /usr/local/bin/
COPY pyproject.toml uv.lock deploy/packages.sh ./
RUN uv venv && sh packages.sh uv .venv/bin/python "${PIP_INDEX_URL:-https://pypi.org/simple}" \
    --no-default-groups --extra sms --extra traces

# .dockerignore lets in the few files of .git that name the commit.
FROM python:3.11-slim-bookworm AS commit
WORKDIR /app
COPY . .
RUN python -m deploy.commit > /COMMIT

FROM python:3.11-slim-bookworm
RUN useradd --system --uid 10001 --no-create-home kindhours \
    && install -d -o kindhours -m 700 /var/backups/kindhours /var/lib/kindhours /var/log/kindhours
WORKDIR /app
COPY --from=build /app/.venv .venv
COPY shared shared
COPY services services
COPY deploy deploy
COPY docs/examples docs/examples
COPY docs/guide docs/guide
COPY docs/pictures docs/pictures
COPY .env.example CHANGELOG.md ./
COPY kindhours ./
COPY --from=commit /COMMIT ./
# COPY keeps the modes of the clone, which may have been made with a strict umask.
RUN python -m compileall -q shared services deploy && .venv/bin/python -m deploy.compile_templates \
    && chmod -R a+rX shared services deploy docs .env.example && chmod 755 kindhours
ENV PATH=/app/.venv/bin:/app:$PATH PYTHONUNBUFFERED=1 PYTHONDONTWRITEBYTECODE=1 \
    MALLOC_ARENA_MAX=1 EVENTLET_NO_GREENDNS=yes PYTHONNODEBUGRANGES=1
USER kindhours
