# shellcheck shell=bash
# Sourced by .ci/run and .ci/pre-release. Runs stages, also side by side, and reports their times. Their logs go to the directory $out.

script=.ci/$(basename "$0")

# Sets $all and $chosen from the arguments $2... The names of all stages are in $1.
parse_arguments() {
    local stages=$1 argument
    all=
    chosen=()
    for argument in "${@:2}"; do
        if [ "$argument" = --all ]; then
            all=--all
        elif [[ $argument != *' '* && " $stages " = *" $argument "* ]]; then
            chosen+=("$argument")
        else
            printf '%s\nThe stages are: %s\n' "$(sed -n 's/^# Usage/Usage/p' "$script")" "$stages" >&2
            exit 2
        fi
    done
}

is_chosen() {
    [[ " ${chosen[*]} " = *" $1 "* ]]
}

# Runs the command $2... as the stage $1, if it is chosen. Prints its test counts, or its log if it fails. A failure stops no other stage.
stage() {
    local name=$1 log=$out/$1.log start=$SECONDS result=passed times elapsed user system TIMEFORMAT='%0R %0U %0S'
    shift
    is_chosen "$name" || return 0
    echo "== $name: started"
    times=$({ time "$@" </dev/null >"$log" 2>&1; } 2>&1) || result=FAILED
    read -r elapsed user system <<<"$times"
    if [ $result = passed ]; then
        sed -nE '/Tests run: .*Skipped: [0-9]+$|Passed: [0-9]+, Failed/p' "$log"
    else
        sed -E '/^\[INFO\] (Running|Tests run:) /d' "$log"
    fi
    echo "== $name: $result after $elapsed s; its log is $log"
    echo "$name $start $elapsed $((user + system)) $result" >>"$out/stages"
}

# Ends the run if a stage whose name matches the regular expression $1 has failed.
require_passed() {
    if grep -q "^$1 .* FAILED$" "$out/stages"; then
        exit 1
    fi
}

pids=()

# Runs a command in the background. Job control gives it a process group, which stop_background can end.
background() {
    set -m
    "$@" &
    pids+=($!)
    set +m
}

await_background() {
    local pid
    for pid in "${pids[@]}"; do
        wait "$pid"
    done
}

stop_background() {
    local job
    for job in $(jobs -pr); do
        kill -- "-$job" || true
    done
    wait
}

# Notes that something ($1) does not run, because the machine lacks a program ($2).
skip() {
    echo "$1: $2" >>"$out/skipped"
}

# A test that is skipped for lack of a program says in its report what "is needed".
report_skipped() {
    {
        [ ! -f "$out/skipped" ] || cat "$out/skipped"
        { grep -rHE '<skipped.* need' --include='TEST-*.xml' ./*/target/*-reports 2>/dev/null || true; } |
            sed -E 's/^[^:]*\.([A-Za-z]+)[^.:]*\.xml:.*(message="|Exception: )(Assumption failed: )?/\1: /; s/"( type=.*|\/?>)$//'
    } | sort -u | sed 's/^/== Skipped: /'
}

# The processor time of a stage includes its child processes, except those that outlive their parent.
report() {
    echo "== The slowest test classes, in seconds"
    sed -nE 's/.*Time elapsed: ([0-9.]+) s.* -- in (.*)/\1 \2/p' "$out"/*.log | LC_ALL=C sort -rn |
        awk 'NR <= 20 { printf "%6d  %s\n", $1, $2 }'
    echo "== The stages, in seconds"
    sort -nk2 "$out/stages" | awk -v elapsed=$SECONDS -v row='%-24s %6s %8s %10s  %s\n' '
        BEGIN { printf row, "stage", "start", "elapsed", "processor", "result" }
        { printf row, $1, $2, $3, $4, $5; processor += $4 }
        END { printf row, "total", 0, elapsed, processor, "" }'
    report_skipped
    sed -nE "s|^([^ ]+) .* FAILED$|== \1 has failed. To repeat it: $script ${all:+$all }\1|p" "$out/stages"
}
