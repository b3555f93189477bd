#!/bin/sh
# Make the settings file: .env.example with a fresh secret in each empty line. Needs openssl.
#   make_env.sh --write [FILE]   writes FILE, normally .env, which only its owner can read.
#                                An existing FILE keeps its lines, and gains the secrets it lacks.
#   make_env.sh [FILE]           prints the settings, or only the secrets that FILE lacks.
set -eu
umask 077

one_line() { # print a PEM in double quotes, with line breaks as \n
    printf '"%s"' "$(printf '%s\n' "$1" | awk '{printf "%s\\n", $0}')"
}

is_already_set() { # whether the existing file covers this line; non-secret settings have defaults
    case $1 in
        [A-Z]*=) grep -q "^$1" "$known" ;;
    esac
}

print_settings() {
    private=$(openssl genpkey -algorithm ed25519)
    public=$(printf '%s\n' "$private" | openssl pkey -pubout)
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
}

write_settings() {
    file=$1
    known=
    if [ -s "$file" ]; then known=$file; fi
    new_lines=$(print_settings) # complete before the file is touched
    if [ -e "$file" ]; then chmod go= -- "$file"; fi
    if [ -z "$new_lines" ]; then
        echo "$file has every secret. Only its owner can read it." >&2
        return
    fi
    # An editor may have left the last line without a line break.
    if [ -n "$known" ] && [ -n "$(tail -c 1 -- "$file")" ]; then echo >>"$file"; fi
    printf '%s\n' "$new_lines" >>"$file"
    echo "$file has new secrets: keep a copy away from this server. Only its owner can read it." >&2
}

case $#:${1:-} in
    [12]:--write) write_settings "${2:-.env}" ;;
    0: | 1: | 1:[!-]*)
        known=${1:-}
        # After "> .env", the shell has created the file with the caller's umask, not with ours.
        if [ -f /dev/stdout ]; then chmod go= /dev/stdout || true; fi
        print_settings
        ;;
    *)
        echo "usage: make_env.sh [--write] [FILE]" >&2
        exit 2
        ;;
esac
