# Stand-ins for the official images, as far as our Compose files rely on them (../images.py).
FROM scratch AS base
COPY debian /
ENV PATH=/usr/local/bin:/usr/local/sbin:/usr/sbin:/usr/bin:/sbin:/bin LANG=C.UTF-8

FROM base AS python
COPY python /opt/python
ENV PATH=/opt/python/bin:$PATH
RUN rm /usr/bin/curl /usr/bin/nc*

FROM base AS mongo
COPY mongodb /opt/mongodb
COPY nodejs /opt/nodejs
COPY mongosh /opt/mongosh
RUN useradd --system --uid 999 --home-dir /data/db mongodb \
    && install -d -o mongodb /data/db /data/configdb \
    && ln -s /opt/mongodb/bin/mongod /opt/nodejs/bin/node /opt/mongosh/node_modules/.bin/mongosh /usr/local/bin
ENV HOME=/data/db GLIBC_TUNABLES=glibc.pthread.rseq=0
VOLUME /data/db /data/configdb

FROM base AS rabbitmq
COPY rabbitmq-server /opt/rabbitmq
RUN useradd --system --uid 999 --home-dir /var/lib/rabbitmq rabbitmq \
    && install -d -o rabbitmq /var/lib/rabbitmq /var/log/rabbitmq /etc/rabbitmq/conf.d \
    && sed -i 's/^SYS_PREFIX=.*/SYS_PREFIX=/' /opt/rabbitmq/lib/rabbitmq/sbin/rabbitmq-defaults \
    && printf 'loopback_users.guest = false\nlog.console = true\n' >/etc/rabbitmq/conf.d/10-defaults.conf \
    && echo '[].' >/etc/rabbitmq/enabled_plugins \
    && ln -s /usr/bin/env /usr/local/bin/docker-entrypoint.sh
ENV HOME=/var/lib/rabbitmq RUNNING_UNDER_SYSTEMD=true ERL_ROOTDIR=/opt/rabbitmq/lib/erlang \
    PATH=/opt/rabbitmq/lib/rabbitmq/sbin:/opt/rabbitmq/lib/erlang/bin:$PATH
VOLUME /var/lib/rabbitmq
ENTRYPOINT ["docker-entrypoint.sh"]
CMD ["rabbitmq-server"]

FROM base AS nginx
COPY nginx /opt/nginx
COPY nginx.sh /
RUN useradd --system --uid 101 nginx && install -d -o nginx /etc/nginx/conf.d && chmod a+r /nginx.sh
USER 101
STOPSIGNAL SIGQUIT
CMD ["sh", "/nginx.sh"]

FROM base AS caddy
COPY caddy/bin/caddy /usr/bin/
RUN mkdir -p /data/caddy /config/caddy /etc/caddy
ENV XDG_DATA_HOME=/data XDG_CONFIG_HOME=/config
