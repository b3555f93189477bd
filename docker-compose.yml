# The whole system in containers. First: sh deploy/docker/make_env.sh --write
# and: docker volume create kindhours_backups
# Every secret comes from .env; without it compose refuses to start. Nothing runs as root.
# To try the example instead: docker compose -f deploy/docker/example.yml up --build
name: kindhours

x-guarded: &guarded
  restart: unless-stopped
  read_only: true
  cap_drop: [ALL]
  security_opt: ["no-new-privileges:true"]
  tmpfs: ["/tmp:mode=1777"]
  logging: {driver: json-file, options: {max-size: 10m, max-file: "5"}}

# Ten Python processes starting at once take a while on two cores. The checks ignore HTTP_PROXY,
# which Docker sets in every container when its client is configured with a proxy.
x-probe: &probe {interval: 15s, timeout: 30s, start_period: 180s}

x-image: &image
  <<: *guarded
  image: "${COMPOSE_PROJECT_NAME}"
  pull_policy: never
  mem_limit: "${MEMORY_LIMIT:-0}"
  volumes: ["${CERTIFICATES:-certificates}:/certificates:ro"]

x-when-ready: &when-ready
  migrate: {condition: service_completed_successfully}
  mongo: {condition: service_healthy}

x-web: &web
  <<: *image
  volumes:
    - "${CERTIFICATES:-certificates}:/certificates:ro"
    - "${REQUEST_LOG_FOLDER:-request-logs}:/var/log/kindhours"
  depends_on: *when-ready
  healthcheck:
    <<: *probe
    test:
      - CMD
      - python
      - -c
      - "import os, urllib.request as u; u.build_opener(u.ProxyHandler({})).open('http://127.0.0.1:8000/' + os.environ['SERVICE'] + '/healthz', timeout=3)"

x-worker: &worker
  <<: *image
  depends_on: *when-ready
  stop_grace_period: 30s
  healthcheck:
    <<: *probe
    test: [CMD, python, -c, "import urllib.request as u; u.build_opener(u.ProxyHandler({})).open('http://127.0.0.1:9100/metrics', timeout=3)"]

x-common: &common
  TOKEN_PUBLIC_KEY: "${TOKEN_PUBLIC_KEY:?make .env first}"
  BLIND_INDEX_KEYS: "${BLIND_INDEX_KEYS:?}"
  PUBLIC_URL: "${PUBLIC_URL:?make .env first}"
  TIMEZONE:
  RELAY_IDLE_SECONDS:
  BATCH_EVENTS:
  SECURITY_BASELINE:
  STAFF_IDLE_MINUTES:
  ADMIN_NETWORKS:
  LOG_RETENTION_DAYS:
  REQUEST_LOG_FOLDER: /var/log/kindhours
  WEB_WORKERS:
  WEB_THREADS:
  OTEL_EXPORTER_OTLP_ENDPOINT:
  OTEL_EXPORTER_OTLP_HEADERS:
  OTEL_EXPORTER_OTLP_CERTIFICATE:
  OTEL_SERVICE_NAME:
  OTEL_RESOURCE_ATTRIBUTES:
  OTEL_TRACES_SAMPLER:
  OTEL_TRACES_SAMPLER_ARG:
  OTEL_SDK_DISABLED:
  HTTPS_PROXY:
  HTTP_PROXY:
  NO_PROXY:
  SSL_CERT_FILE:
  BIND: "0.0.0.0:8000"
  FORWARDED_ALLOW_IPS: "*"
  METRICS_HOST: "0.0.0.0"
  METRICS_PORT: "9100"

x-volunteers: &volunteers
  <<: *common
  SERVICE: volunteers
  MONGO_URI: "mongodb://volunteers:${MONGO_VOLUNTEERS:?}@${MONGO_AT:-mongo:27017/?replicaSet=kindhours&authSource=admin}"
  AMQP_URI: "${BUS_SCHEME:-amqp}://volunteers:${BUS_VOLUNTEERS:?}@${BUS_AT:-rabbitmq:5672//}"
  TOKEN_PRIVATE_KEY: "${TOKEN_PRIVATE_KEY:?}"
  IDENTITY_KEYS: "${IDENTITY_KEYS:?}"
  PASSWORD_PROFILE:
  PASSWORD_WORKERS:
  ACCESS_TOKEN_MINUTES:
  SESSION_DAYS:
  OFFICE_IDLE_HOURS:
  SIGN_IN_CODE_DAYS:
  SMTP_HOST:
  SMS_APP_ID:
  SMS_CODE_TEMPLATE:
  WECHAT_AUTHORIZE_ADDRESS:
  CONSENT_VERSION:
  CONSENT_CHANGES_ZH:
  CONSENT_CHANGES_EN:
  MINIMUM_AGE:
  ACCOMPANIED_AGE:
  GUARDIAN_AGE:
  PHONE_REGION:
  PHONE_ACCOUNTS:
  ACCESSES_DAYS:
  PAST_STATES_DAYS:

x-activities: &activities
  <<: *common
  SERVICE: activities
  WEB_WORKERS: "${WEB_WORKERS:-2}"
  MONGO_URI: "mongodb://activities:${MONGO_ACTIVITIES:?}@${MONGO_AT:-mongo:27017/?replicaSet=kindhours&authSource=admin}"
  AMQP_URI: "${BUS_SCHEME:-amqp}://activities:${BUS_ACTIVITIES:?}@${BUS_AT:-rabbitmq:5672//}"
  CODE_SECRET: "${CODE_SECRET:?}"
  CODE_SECRET_BEFORE:
  WITHDRAWAL_MINUTES:
  WITHDRAWAL_GRACE_MINUTES:
  TAKE_BACK_MINUTES:
  REMIND_MINUTES:
  YOUNGEST_AGE:
  ACCOMPANIED_BELOW_AGE:
  LONGEST_SHIFT_HOURS:
  CLOSE_AFTER_DAYS:
  CHECK_IN_OPENS_MINUTES:
  CHECK_OUT_CLOSES_MINUTES:
  CODE_SECONDS:
  CODE_TRIES:
  LESSON_PERCENT:
  LESSON_GRACE_MINUTES:
  CODE_TRIES_MINUTES:
  PAIRS_A_DAY:
  LOCATION_PEOPLE:
  LOCATION_ACCURACY_METRES:
  EXPORT_ROWS:
  MESSAGES_A_DAY:
  PHOTOS:
  OFFLINE_HOURS:
  UNDO_MINUTES:

x-hours: &hours
  <<: *common
  SERVICE: hours
  MONGO_URI: "mongodb://hours:${MONGO_HOURS:?}@${MONGO_AT:-mongo:27017/?replicaSet=kindhours&authSource=admin}"
  AMQP_URI: "${BUS_SCHEME:-amqp}://hours:${BUS_HOURS:?}@${BUS_AT:-rabbitmq:5672//}"
  HOURS_KEYS_MASTER: "${HOURS_KEYS_MASTER:?}"
  HOURS_GRACE_BEFORE_MINUTES:
  HOURS_GRACE_AFTER_MINUTES:
  HOURS_STEP_MINUTES:
  HOURS_SHELF:
  HOURS_MINIMUM_SHARE_PERCENT:
  HOURS_STARS_AT_HOURS:
  HOURS_RULES:
  HOURS_FINDINGS:

x-notifications: &notifications
  <<: *common
  SERVICE: notifications
  MONGO_URI: "mongodb://notifications:${MONGO_NOTIFICATIONS:?}@${MONGO_AT:-mongo:27017/?replicaSet=kindhours&authSource=admin}"
  AMQP_URI: "${BUS_SCHEME:-amqp}://notifications:${BUS_NOTIFICATIONS:?}@${BUS_AT:-rabbitmq:5672//}"
  SENDING_KEYS: "${SENDING_KEYS:?}"
  SMTP_HOST:
  SMTP_PORT:
  SMTP_FROM:
  SMTP_USER:
  SMTP_PASSWORD:
  SMTP_SECURITY:
  SMTP_TIMEOUT_SECONDS:
  SMS_APP_ID:
  SMS_SECRET_ID:
  SMS_SECRET_KEY:
  SMS_SIGN:
  SMS_TEMPLATE:
  SMS_CODE_TEMPLATE:
  SMS_ALERT_TEMPLATE:
  SMS_DAILY_LIMIT:
  SMS_ADDRESS:
  GROUP_KEY:
  GROUP_ADDRESS:
  GROUP_LANGUAGE:
  WECHAT_ADDRESS:
  WEBHOOK_ALLOWED_NETWORKS:
  WEBHOOK_TRUSTED_HOSTS:
  MESSAGES_KEPT_DAYS:
  DELIVERIES_KEPT_DAYS:

x-registers: &registers
  <<: *common
  SERVICE: registers
  CASE_KEYS:
  MONGO_URI: "mongodb://registers:${MONGO_REGISTERS:?}@${MONGO_AT:-mongo:27017/?replicaSet=kindhours&authSource=admin}"
  AMQP_URI: "${BUS_SCHEME:-amqp}://registers:${BUS_REGISTERS:?}@${BUS_AT:-rabbitmq:5672//}"
  FEWEST_PEOPLE:
  ALERT_MINUTES:
  HELP_HOURLY_LIMIT:
  CASE_RETENTION_YEARS:
  REPORT_DAYS:

services:
  # Runs first, and is the only service that builds the image: parallel builds of a tag collide.
  check-settings:
    <<: *image
    build:
      context: .
      dockerfile: deploy/docker/Dockerfile
      args: [PIP_INDEX_URL]
    restart: "no"
    command: [python, -m, deploy.cli, check-settings]
    env_file: [{path: .env, required: false}]

  mongo:
    <<: *guarded
    image: "mongo:${MONGO_TAG:-7}"
    scale: "${MONGO_COPIES:-1}"
    user: mongodb
    hostname: mongo
    depends_on: &when-checked
      check-settings: {condition: service_completed_successfully}
    # Time to write its last checkpoint; Docker would kill it after 10 s.
    stop_grace_period: 60s
    # mongod requires a key file that only its own user can read. healthy.js creates the root user,
    # because the image's entry point never tries again after an interrupted first start.
    entrypoint:
      - bash
      - -c
      - 'umask 077 && printf %s "$$MONGO_KEY" > /tmp/key && exec bash /scripts/start.sh "$$@"'
      - --
    command: >-
      mongod --replSet kindhours --keyFile /tmp/key --bind_ip_all --quiet --slowOpSampleRate 0
      --setParameter transactionLifetimeLimitSeconds=8
      --setParameter wiredTigerFileHandleCloseMinimum=100
      --setParameter wiredTigerFileHandleCloseIdleTime=45
    environment:
      # The 8.0 image sets rseq=0, with which mongod refuses to start on Linux 6.19 and later.
      GLIBC_TUNABLES: glibc.pthread.rseq=1
      MONGO_KEY: "${MONGO_KEY:?}"
      MONGO_INITDB_ROOT_USERNAME: root
      MONGO_INITDB_ROOT_PASSWORD: "${MONGO_ROOT:?}"
    volumes:
      - mongo:/data/db
      - mongo-config:/data/configdb
      - ./deploy/mongo/healthy.js:/scripts/healthy.js:ro
      - ./deploy/mongo/start.sh:/scripts/start.sh:ro
      - ./deploy/mongo/redacted.sh:/scripts/redacted.sh:ro
      - ./deploy/mongo/redact.sed:/scripts/redact.sed:ro
    healthcheck:
      <<: *probe
      test: [CMD, env, "NO_PROXY=*", "no_proxy=*", mongosh, --quiet, --norc, mongodb://127.0.0.1/admin, /scripts/healthy.js]

  rabbitmq:
    <<: *guarded
    image: "rabbitmq:${RABBITMQ_TAG:-3.13}"
    scale: "${RABBITMQ_COPIES:-1}"
    user: rabbitmq
    hostname: rabbitmq
    depends_on: *when-checked
    stop_grace_period: 60s
    volumes:
      - rabbitmq:/var/lib/rabbitmq
      - ./deploy/rabbitmq/kindhours.conf:/etc/rabbitmq/conf.d/20-kindhours.conf:ro
    # Compose cannot copy an inline config into a read-only container, so write it at the start.
    entrypoint:
      - bash
      - -c
      - '(umask 077 && printf %s "$$BUS_USERS" > /tmp/users.json) && exec docker-entrypoint.sh "$$@"'
      - --
    command: [rabbitmq-server]
    environment:
      # Each service may publish only its own events and consume only its own queues.
      BUS_USERS: |
        {"vhosts": [{"name": "/"}],
         "users": [
          {"name": "operator", "password": "${BUS_OPERATOR:?}", "tags": "administrator"},
          {"name": "volunteers", "password": "${BUS_VOLUNTEERS:?}", "tags": ""},
          {"name": "activities", "password": "${BUS_ACTIVITIES:?}", "tags": ""},
          {"name": "hours", "password": "${BUS_HOURS:?}", "tags": ""},
          {"name": "notifications", "password": "${BUS_NOTIFICATIONS:?}", "tags": ""},
          {"name": "registers", "password": "${BUS_REGISTERS:?}", "tags": ""}],
         "permissions": [
          {"user": "operator", "vhost": "/", "configure": ".*", "write": ".*", "read": ".*"},
          {"user": "volunteers", "vhost": "/", "configure": "^$$",
           "write": "^volunteers[.](events|dead)$$", "read": "^volunteers[.].+$$"},
          {"user": "activities", "vhost": "/", "configure": "^$$",
           "write": "^activities[.](events|dead)$$", "read": "^activities[.].+$$"},
          {"user": "hours", "vhost": "/", "configure": "^$$",
           "write": "^hours[.](events|dead)$$", "read": "^hours[.].+$$"},
          {"user": "notifications", "vhost": "/", "configure": "^$$",
           "write": "^notifications[.](events|dead)$$", "read": "^notifications[.].+$$"},
          {"user": "registers", "vhost": "/", "configure": "^$$",
           "write": "^registers[.](events|dead)$$", "read": "^registers[.].+$$"}],
         "policies": [
          {"vhost": "/", "name": "kindhours-readers", "pattern": "^reader[.]", "apply-to": "queues",
           "priority": 0, "definition": {"delivery-limit": 1000, "dead-letter-exchange": "",
                                         "dead-letter-routing-key": "readers.dead"}}],
         "queues": [
          {"vhost": "/", "name": "readers.dead", "durable": true, "auto_delete": false,
           "arguments": {"x-queue-type": "quorum", "x-max-length-bytes": 200000000,
                         "x-message-ttl": 604800000}}]}
    healthcheck:
      <<: *probe
      test: [CMD, rabbitmq-diagnostics, -q, check_port_connectivity]

  # Runs before the services: migrates database users, data, indexes and queues.
  migrate:
    <<: *image
    restart: "no"
    command: [python, -m, deploy.cli, migrate]
    depends_on:
      mongo: {condition: service_healthy}
      rabbitmq: {condition: service_healthy}
    environment:
      MONGO_URI: "mongodb://root:${MONGO_ROOT:?}@${MONGO_AT:-mongo:27017/?replicaSet=kindhours&authSource=admin}"
      AMQP_URI: "${BUS_SCHEME:-amqp}://operator:${BUS_OPERATOR:?}@${BUS_AT:-rabbitmq:5672//}"
      TIMEZONE:
      MONGO_VOLUNTEERS: "${MONGO_VOLUNTEERS:?}"
      MONGO_ACTIVITIES: "${MONGO_ACTIVITIES:?}"
      MONGO_HOURS: "${MONGO_HOURS:?}"
      MONGO_NOTIFICATIONS: "${MONGO_NOTIFICATIONS:?}"
      MONGO_REGISTERS: "${MONGO_REGISTERS:?}"

  # Runs operator commands, for example: docker compose run --rm operator verify
  operator:
    <<: *image
    profiles: [operator]
    restart: "no"
    entrypoint: [python, -m, deploy.cli]
    depends_on:
      mongo: {condition: service_healthy}
      rabbitmq: {condition: service_healthy}
    volumes: &with-backups
      - "${CERTIFICATES:-certificates}:/certificates:ro"
      - "${BACKUP_FOLDER:-backups}:/var/backups/kindhours"
      - "${REQUEST_LOG_FOLDER:-request-logs}:/var/log/kindhours"
    environment: &operator
      BACKUP_FOLDER: /var/backups/kindhours
      NGINX_URL: http://nginx:8080
      REQUEST_LOG_FOLDER: /var/log/kindhours
      MONGO_URI: "mongodb://root:${MONGO_ROOT:?}@${MONGO_AT:-mongo:27017/?replicaSet=kindhours&authSource=admin}"
      AMQP_URI: "${BUS_SCHEME:-amqp}://operator:${BUS_OPERATOR:?}@${BUS_AT:-rabbitmq:5672//}"
      PUBLIC_URL: "${PUBLIC_URL:?make .env first}"
      TIMEZONE:
      SECURITY_BASELINE:
      STAFF_IDLE_MINUTES:
      ADMIN_NETWORKS:
      LOG_RETENTION_DAYS:
      TRUSTED_PROXIES:
      HTTPS_PROXY:
      HTTP_PROXY:
      NO_PROXY:
      SSL_CERT_FILE:
      BACKUP_KEYS:
      IDENTITY_KEYS: "${IDENTITY_KEYS:?}"
      BLIND_INDEX_KEYS: "${BLIND_INDEX_KEYS:?}"
      HOURS_KEYS_MASTER: "${HOURS_KEYS_MASTER:?}"
      SENDING_KEYS: "${SENDING_KEYS:?}"
      CASE_KEYS:
      CODE_SECRET: "${CODE_SECRET:?}"
      CODE_SECRET_BEFORE:
      TOKEN_PRIVATE_KEY: "${TOKEN_PRIVATE_KEY:?}"
      TOKEN_PRIVATE_KEY_NEXT:
      TOKEN_PUBLIC_KEY: "${TOKEN_PUBLIC_KEY:?}"

  # Checks health, messages the administrators and makes the nightly backup (docs/operate/health.md).
  watch:
    <<: *worker
    init: true
    depends_on:
      <<: *when-ready
      # Do not report workers that are still starting, but start even if one fails.
      volunteers-worker: &if-possible {condition: service_healthy, required: false}
      activities-worker: *if-possible
      hours-worker: *if-possible
      notifications-worker: *if-possible
      registers-worker: *if-possible
    command: [python, -m, deploy.cli, watch]
    volumes: *with-backups
    env_file: [{path: .env, required: false}]
    environment:
      <<: *operator
      METRICS_HOST: "0.0.0.0"
      METRICS_PORT: "9100"

  volunteers-web:
    <<: *web
    command: [gunicorn, -c, deploy/gunicorn.conf.py, "services.volunteers.wsgi:app"]
    environment: *volunteers
  volunteers-worker:
    <<: *worker
    command: [python, -m, services.volunteers.worker]
    environment: *volunteers

  activities-web:
    <<: *web
    command: [gunicorn, -c, deploy/gunicorn.conf.py, "services.activities.wsgi:app"]
    environment: *activities
  activities-worker:
    <<: *worker
    command: [python, -m, services.activities.worker]
    environment: *activities

  hours-web:
    <<: *web
    command: [gunicorn, -c, deploy/gunicorn.conf.py, "services.hours.wsgi:app"]
    environment: *hours
  hours-worker:
    <<: *worker
    command: [python, -m, services.hours.worker]
    environment: *hours

  notifications-web:
    <<: *web
    command: [gunicorn, -c, deploy/gunicorn.conf.py, "services.notifications.wsgi:app"]
    environment: *notifications
  notifications-worker:
    <<: *worker
    command: [python, -m, services.notifications.worker]
    environment: *notifications

  registers-web:
    <<: *web
    command: [gunicorn, -c, deploy/gunicorn.conf.py, "services.registers.wsgi:app"]
    environment: *registers
  registers-worker:
    <<: *worker
    command: [python, -m, services.registers.worker]
    environment: *registers

  nginx:
    <<: *guarded
    image: nginxinc/nginx-unprivileged:1.30
    # Set the owner, because older versions of runc ignore the mode for a folder in the image.
    tmpfs: ["/tmp:mode=1777", "/etc/nginx/conf.d:uid=101,gid=101"]
    depends_on:
      volunteers-web: &front {condition: service_healthy, restart: true}
      activities-web: *front
      hours-web: *front
      notifications-web: *front
      registers-web: *front
      volunteers-worker: &prepared {condition: service_healthy}
      activities-worker: *prepared
      hours-worker: *prepared
      notifications-worker: *prepared
      registers-worker: *prepared
    # Docker would pass a stopped container's name on to outside servers, which may answer with any address.
    dns: [127.0.0.1]
    ports: ["${HTTP_ADDRESS:-127.0.0.1}:${HTTP_PORT:?}:8080"]
    environment:
      LISTEN: "8080"
      # resolve: a restarted container may get another address.
      VOLUNTEERS_WEB: "volunteers-web:8000 resolve"
      ACTIVITIES_WEB: "activities-web:8000 resolve"
      HOURS_WEB: "hours-web:8000 resolve"
      NOTIFICATIONS_WEB: "notifications-web:8000 resolve"
      REGISTERS_WEB: "registers-web:8000 resolve"
      ADDRESS_RATE: "${ADDRESS_RATE:-5r/s}"
      ADDRESS_BURST: "${ADDRESS_BURST:-200}"
      TRUSTED_PROXIES: "${TRUSTED_PROXIES:-0.0.0.0/32}"
    volumes:
      - ./deploy/nginx/container.conf:/etc/nginx/nginx.conf:ro
      - ./deploy/nginx/kindhours.conf.template:/etc/nginx/templates/default.conf.template:ro
    healthcheck:
      <<: *probe
      test: [CMD, curl, -fsS, --noproxy, "*", "http://127.0.0.1:8080/healthz"]

  # HTTPS for the domain in PUBLIC_URL. Enable it with COMPOSE_PROFILES=https (docs/operate/containers.md).
  caddy:
    <<: *guarded
    profiles: [https]
    build: deploy/caddy
    user: "10001:10001"
    # The binary has this file capability, and cannot be executed where it is dropped.
    cap_add: [NET_BIND_SERVICE]
    depends_on:
      nginx: {condition: service_healthy}
    ports: ["80:80", "443:443"]
    environment:
      PUBLIC_URL: "${PUBLIC_URL:?make .env first}"
      HTTP_ADDRESS: "${HTTP_ADDRESS:-127.0.0.1}"
      TRUSTED_PROXIES: "${TRUSTED_PROXIES:-0.0.0.0/32}"
      HTTPS_PROXY:
      NO_PROXY: "nginx,${NO_PROXY:-}"
      SSL_CERT_FILE:
    volumes: ["caddy:/data", "${CERTIFICATES:-certificates}:/certificates:ro"]
    healthcheck:
      <<: *probe
      test: [CMD, nc, -z, 127.0.0.1, "443"]

volumes:
  # External, so that `docker compose down -v` keeps it.
  backups: {external: true, name: "${COMPOSE_PROJECT_NAME}_backups"}
  caddy:
  certificates:
  mongo:
  mongo-config:
  rabbitmq:
  request-logs:
