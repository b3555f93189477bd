# The official image runs as root and has no other user who may write the certificates.
FROM caddy:2.11
COPY Caddyfile start.sh /etc/caddy/
RUN chmod a+r /etc/caddy/* && chown -R 10001:10001 /data
USER 10001:10001
CMD ["sh", "/etc/caddy/start.sh"]
