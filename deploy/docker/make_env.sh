#!/bin/sh
# Print .env.example with a fresh secret in each empty line. Needs openssl.
# After an upgrade: make_env.sh .env >> .env adds the secrets that are new, and nothing else.
set -eu
umask 077
private=$(openssl genpkey -algorithm ed25519)
public=$(printf '%s\n' "$private" | openssl pkey -pubout)

one_line() { # print a PEM in double quotes, with line breaks as \n
    printf '"%s"' "$(printf '%s\n' "$1" | awk '{printf "%s\\n", $0}')"
}

is_already_set() { # whether the given .env covers this line; non-secret settings have defaults
    case $1 in
        [A-Z]*=) grep -q "^$1" "$known" ;;
    esac
}

known=${1:-}
while IFS= read -r line; do
    if [ -n "$known" ] && is_already_set "$line"; then continue; fi
    case $line in
        TOKEN_PRIVATE_KEY=) line=$line$(one_line "$private") ;;
        TOKEN_PUBLIC_KEY=) line=$line$(one_line "$public") ;;
        [A-Z]*_KEYS= | HOURS_KEYS_MASTER=)
            line="${line}1:$(openssl rand -base64 32)"
            ;;
        MONGO_KEY=) line=$line$(openssl rand -base64 96 | tr -d '\n') ;;
        [A-Z]*=) line=$line$(openssl rand -hex 24) ;;
    esac
    printf '%s\n' "$line"
done <"$(dirname "$0")/../../.env.example"
