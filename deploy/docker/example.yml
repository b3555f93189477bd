# The example county, for trying Kindhours on any computer with Docker. Not for real data.
#   docker compose -f deploy/docker/example.yml up --build
# The containers share nginx's network. MongoDB and RabbitMQ accept clients only on its loopback,
# so there are no passwords to prepare.
name: kindhours-example

x-guarded: &guarded
  read_only: true
  cap_drop: [ALL]
  security_opt: ["no-new-privileges:true"]
  tmpfs: ["/tmp:mode=1777"]
  logging: {driver: json-file, options: {max-size: 10m, max-file: "5"}}
  stop_grace_period: 60s

services:
  kindhours:
    <<: *guarded
    build:
      context: ../..
      dockerfile: deploy/docker/Dockerfile
      args: [PIP_INDEX_URL]
    init: true
    command: [python, -m, deploy.example.container]
    network_mode: service:nginx
    depends_on: [mongo, rabbitmq]
    environment:
      PUBLIC_URL: "http://127.0.0.1:${HTTP_PORT:-8080}"
      KINDHOURS_DATA: /var/lib/kindhours
      EXAMPLE_LANGUAGE:
    volumes: ["data:/var/lib/kindhours"]

  mongo:
    <<: *guarded
    image: mongo:8.0
    attach: false
    user: mongodb
    network_mode: service:nginx
    entrypoint: [bash, /scripts/start.sh]
    command: >-
      mongod --replSet kindhours-example --bind_ip 127.0.0.1 --quiet --slowOpSampleRate 0
      --wiredTigerCacheSizeGB 0.25 --setParameter transactionLifetimeLimitSeconds=8
      --setParameter shutdownTimeoutMillisForSignaledShutdown=100
    environment:
      GLIBC_TUNABLES: glibc.pthread.rseq=1  # as in docker-compose.yml
    volumes: ["mongo:/data/db", "mongo-config:/data/configdb", "../mongo:/scripts:ro"]

  rabbitmq:
    <<: *guarded
    image: rabbitmq:4.3
    attach: false
    user: rabbitmq
    network_mode: service:nginx
    environment:
      RABBITMQ_NODENAME: example@localhost
      RABBITMQ_NODE_IP_ADDRESS: 127.0.0.1
    volumes: ["rabbitmq:/var/lib/rabbitmq"]

  nginx:
    <<: *guarded
    image: nginxinc/nginx-unprivileged:1.30
    attach: false
    tmpfs: ["/tmp:mode=1777", "/etc/nginx/conf.d:uid=101,gid=101"]
    ports: ["127.0.0.1:${HTTP_PORT:-8080}:8080"]
    environment:
      LISTEN: "8080"
      VOLUNTEERS_WEB: "127.0.0.1:8001"
      ACTIVITIES_WEB: "127.0.0.1:8002"
      HOURS_WEB: "127.0.0.1:8003"
      NOTIFICATIONS_WEB: "127.0.0.1:8004"
      REGISTERS_WEB: "127.0.0.1:8005"
      ADDRESS_RATE: 5r/s
      ADDRESS_BURST: "200"
      TRUSTED_PROXIES: 0.0.0.0/32
    volumes:
      - ../nginx/container.conf:/etc/nginx/nginx.conf:ro
      - ../nginx/kindhours.conf.template:/etc/nginx/templates/default.conf.template:ro

volumes:
  data:
  mongo:
  mongo-config:
  rabbitmq:
