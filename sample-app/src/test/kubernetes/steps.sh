# The steps of which scenarios consist. VARIANT is one of the manual's choices: `database`, `volumes` or `neither`. With the
# suffix `@released`, the first manifests are those of the last release. Each scenario lists its variants in a comment.
IFS=@ read -r CHOICE RELEASE <<< "$VARIANT"

# FEWEST is the number of replicas with which an old pod runs beside a new one during an update.
WORKLOAD=deployment/barrel-p2p FEWEST=1
[ $CHOICE != volumes ] || WORKLOAD=statefulset/barrel-p2p FEWEST=2

note() { echo "$(date -u +%T) [$SECONDS s] $*"; }

show_problems() {
    local ip
    for ip in $(pods '.status.podIP // empty'); do
        echo "$ip: $(http "$ip" /actuator/p2p | jq -c .notReady) $(http "$ip" /actuator/p2p/problems)"
    done
}

fail() {
    note "FAILED: $*"
    k get pods -o wide
    show_problems
    exit 1
}

# Usage: await SECONDS COMMAND...
await() {
    local end=$((SECONDS + $1))
    shift
    until "$@" &> /dev/null; do
        [ $SECONDS -lt $end ] || return 1
        sleep 3
    done
}

k() { kubectl -n shop "$@"; }
must() { k "$@" &>> "$LOGS/kubectl.log" || fail "kubectl refuses: $*"; }
api() { curl -sf -m 30 --cacert pki/apiserver.crt -H "Authorization: Bearer $TOKEN" "$API$1"; }
in_url() { [[ $1 = *:* ]] && echo "[$1]" || echo "$1"; }
http() { curl -sf -m 20 -H 'Content-Type: application/json' "${@:3}" "http://$(in_url "$1"):8080$2"; }

# These steps edit and apply the scenario's copy of the manifests.

# Usage: take_manifests released, or "" for today's.
take_manifests() {
    rm -r deploy/kubernetes*
    if [ -z "$1" ]; then
        cp -r "$PROJECT"/deploy/kubernetes* deploy
    else
        tar xzf "$PROJECT/src/released/kubernetes.tar.gz" || fail "the released manifests cannot be unpacked"
    fi
    case $CHOICE in
        database) MANIFESTS=deploy/kubernetes-database ;;
        volumes) MANIFESTS=deploy/kubernetes ;;
        *) MANIFESTS=deploy/kubernetes-deployment ;;
    esac
    if [ $CHOICE = database ]; then
        add_data_source
        set_variable BARREL_P2P_JDBC_INITIALIZESCHEMA always
        # The sample's own files. These manifests have no volume at its default.
        set_variable SAMPLE_DIRECTORY /tmp/sample
    fi
}

# Edits the workload, and the health settings that a component adds to it.
edit() { sed -i "$@" "$MANIFESTS/${WORKLOAD%/*}.yaml" $(find deploy -name health.yaml); }
add_component() { sed -i "s|# \(- .*/$1\)$|\1|" "$MANIFESTS/kustomization.yaml"; }
replicas() { edit "s/replicas: .*/replicas: $1/"; }
set_variable() { unset_variable "$1"; edit "s|^          env:\$|&\n            - name: $1\n              value: \"$2\"|"; }
unset_variable() { edit -zE "s/ +- name: $1\n( {14}[^\n]*\n)+//; s/- op: add\n[^\n]*\n  value: \{ name: $1,[^\n]*\n//"; }
image_tag() { sed -i "s/newTag: .*/newTag: $1/" "$MANIFESTS/kustomization.yaml"; }
new_cookie() { (umask 077; echo "BARREL_P2P_COOKIE=$(head -c 32 /dev/urandom | base64)" > cookie.env); }

add_data_source() {
    set_variable SPRING_AUTOCONFIGURE_EXCLUDE ""
    set_variable SPRING_DATASOURCE_URL "jdbc:postgresql://$(in_url ${NET}1)/postgres?user=shop"
}

# With a database, no pod waits for this timeout.
bootstrap_timeout() {
    BOOTSTRAP_TIMEOUT=$1
    [ $CHOICE = database ] || set_variable BARREL_P2P_HEALTH_BOOTSTRAPTIMEOUT "$1s"
}

# Usage: apply [OVERLAY]
apply() {
    tee deploy/kubernetes/cookie.env < cookie.env > "$MANIFESTS/cookie.env"
    must apply --validate=strict --warnings-as-errors -k "${1:-$MANIFESTS}"
}

scale() { must scale "$WORKLOAD" --replicas="$1"; }

# Gives the pods their DataSource, and applies the overlay that enables the database.
apply_database_overlay() {
    start_postgresql
    add_data_source
    set_variable BARREL_P2P_JDBC_INITIALIZESCHEMA always
    apply deploy/kubernetes-to-database/$([ $CHOICE = volumes ] && echo with || echo without)-volumes
}

rolling_update() { must rollout restart "$WORKLOAD"; }

# These steps look at the pods and disturb them.

READY='select(any(.status.conditions[]?; .type == "Ready" and .status == "True"))'

# Applies a jq filter to each pod that is not terminating.
pods() { api /api/v1/namespaces/shop/pods | jq -r ".items[] | select(.metadata.deletionTimestamp == null) | $1"; }
count_is() { [ "$(pods "$2 | .metadata.name" | wc -l)" = "$1" ]; }
ready_are() { count_is "$1" "$READY"; }
is_serving() { ! ready_are 0; }
crashing_are() { count_is "$1" 'select(.status.containerStatuses[0].restartCount > 0)'; }
only_ready_are() { [ "$(api /api/v1/namespaces/shop/pods | jq '.items | length')" = "$1" ] && ready_are "$1"; }

alive_are() {
    [ "$(for ip in $(pods '.status.podIP // empty'); do http "$ip" /actuator/health/liveness -o /dev/null && echo; done | wc -l)" = "$1" ]
}

identities() {
    local ip
    for ip in $(pods .status.podIP); do
        http "$ip" /actuator/p2p | jq -er .node.id && http "$ip" /actuator/p2p/auth | jq -er .identity.publicKey || return
    done
}

# Usage: await_rollout REPLICAS [SECONDS]
await_rollout() {
    k rollout status "$WORKLOAD" --timeout="${2:-580}s" &>> "$LOGS/kubectl.log" && await 200 only_ready_are "$1" || fail "the rollout does not complete"
}

# Kills the JVM of each ready pod, as a lack of memory would.
kill_ready_jvms() {
    kill -KILL $(pods "$READY | .metadata.name + \".pid\"" | xargs cat) && await 60 ready_are 0 || fail "a JVM was not killed"
    note "the JVM of each ready pod was killed"
}

# Silently drops all UDP packets between pods, or those that match the arguments.
block_udp() {
    nft "add table bridge firewall; add chain bridge firewall pods { type filter hook forward priority 0; };
        add rule bridge firewall pods ip protocol udp $* drop" || fail "nft refuses the rules"
}

unblock_udp() { nft delete table bridge firewall; }

# These steps keep the record of acknowledged writes, by which each scenario is judged.

# Sets a map entry and a new reminder on each ready pod.
write() {
    local ip text
    for ip in $(pods "$READY | .status.podIP"); do
        text="write $((++WRITES))"
        http "$ip" /api/features/sale -X PUT -d true && http "$ip" /api/reminders -d "{\"text\": \"$text\", \"in\": \"PT5H\"}" ||
            fail "the ready pod $ip refuses a write"
        echo "$text" >> acknowledged
    done
}
WRITES=0

# Counts the acknowledged writes that some ready pod lacks. A pod without the map entry lacks all.
missing() {
    local ip
    for ip in $(pods "$READY | .status.podIP"); do
        comm -23 <(sort acknowledged) <(http "$ip" /api/board | jq -r 'select(.sale) | .reminders[].text' | sort)
    done | sort -u | wc -l
}

has_all_writes() { is_serving && [ "$(missing)" = 0 ]; }

# Checks the record, and adds writes for the next check.
check_writes() {
    await 90 has_all_writes || fail "$(missing) acknowledged writes are missing"
    write
}

rolls_out() { await_rollout "$@"; check_writes; }

first_rollout() {
    replicas "$1"
    apply
    rolls_out "$1"
    check_writes
    OLD_ADDRESSES=$(pods .status.podIP)
}

# These steps produce the cells of the table in benchmarks/evidence/kubernetes.md.

situation() { SITUATION=$1 BEGAN=$EPOCHSECONDS REPAIRED=$EPOCHSECONDS; note "$1"; }
repair() { show_problems; note "the repair begins; ready pods: $(pods "$READY | .metadata.name" | wc -l)"; REPAIRED=$EPOCHSECONDS; }

report() {
    local timings
    timings=$(python3 "$RIG/timings.py" $BEGAN $REPAIRED < "$LOGS/kubelet.log") || fail "the kubelet's log has an error"
    note "RESULT $SITUATION: $1 of $(wc -l < acknowledged) writes lost, $timings"
}

nothing_is_lost() {
    check_writes
    await 90 has_all_writes || fail "the pods do not share their writes"
    report 0
}

only_the_third_choice_may_lose_data() {
    if [ $CHOICE != neither ] || has_all_writes; then
        nothing_is_lost
    else
        report "$(missing)"
        : > acknowledged
        check_writes
    fi
}

# Watches for a minute longer than the bootstrap timeout, if there is one, which covers the caches of DNS. The kubelet's log has
# every change, so even a new pod that was ready for a moment fails the scenario.
rollout_stays_stalled() {
    [ $CHOICE != neither ] || sleep "$BOOTSTRAP_TIMEOUT"
    sleep 60
    grep ' ready$' "$LOGS/kubelet.log" | grep -vwF "$OLD_ADDRESSES" && fail "a new pod became ready $1"
    [ "$(grep -c ' terminating$' "$LOGS/kubelet.log")" -lt $FEWEST ] || fail "a pod was stopped $1"
    note "the rollout stayed stalled $1"
}

# Usage: rollout_stays_stalled_also_after_a_restart PODS. Expects an update whose new pods cannot join the old ones.
rollout_stays_stalled_also_after_a_restart() {
    await 240 alive_are "$1" || fail "the new pods do not start"
    rollout_stays_stalled "while the old pods served"
    nothing_is_lost
    situation "$SITUATION, and the old pods restart"
    kill_ready_jvms
    await 240 alive_are "$1" || fail "the old pods do not restart"
    rollout_stays_stalled "after the old pods' JVMs were killed"
    write
}

advises() { show_problems | grep -i "\"code\":\"too_few_peers\"[^}]*$1"; }

await_advice() {
    await 360 advises "$1" || fail "no pod advises: $1"
    situation "the advice \"$1\""
    repair
}
