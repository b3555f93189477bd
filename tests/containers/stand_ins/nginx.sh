#!/bin/sh
# Fill the templates with the variables that are set, and become nginx.
set -eu
names=$(env | sed 's/=.*//; s/^/$/')
for template in /etc/nginx/templates/*.template; do
    envsubst "$names" <"$template" >"/etc/nginx/conf.d/$(basename "$template" .template)"
done
exec /opt/nginx/sbin/nginx -e stderr -p /etc/nginx -c nginx.conf -g 'daemon off;'
