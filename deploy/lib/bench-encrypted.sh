# shellcheck shell=bash disable=SC2154 # the caller sets what this needs
# The benchmark encrypted. Sourced by bench.sh.

# encrypted_stack KIND: writes a stack file with 20 secrets into a folder of that name.
encrypted_stack() {
    local i
    mkdir -p "$dir/$1"
    for i in $(seq 20); do
        openssl rand -hex 16 >"$dir/$1/$i.txt"
        printf '  s%s: {file: %s.txt}\n' "$i" "$i"
    done | sed '1i secrets:' >"$dir/$1/stack.yml"
}

bench_encrypted() {
    local kind
    step "deploys of 20 plain and of 20 encrypted files, in turns"
    encrypted_stack plain
    encrypted_stack encrypted
    # shellcheck disable=SC2016 # expanded on the host
    on 1 sh -ec 'key=$(muster stack key encrypted); for file in "$0"/*.txt; do sops encrypt --age "$key" -i "$file"; done' "$dir/encrypted"
    for _ in $(seq "$rounds"); do
        for kind in plain encrypted; do
            took change stack deploy -d -c "$dir/$kind/stack.yml" "$kind" >>"$dir/$kind.times"
            change stack rm "$kind"
        done
    done
    for kind in plain encrypted; do
        figure "encrypted.deploy.$kind" "$(($(middle "$dir/$kind.times") / 1000))" ms "20 $kind files, median of $rounds"
    done
}
