# The steps of which scenarios consist. A scenario sets KIND to `deployment` or `statefulset`.

note() { echo "$(date -u +%T) [$SECONDS s] $*"; }

fail() {
    note "FAILED: $*"
    k get pods -o wide
    for ip in $(pods '.status.podIP // empty'); do
        echo "$ip: $(http "$ip" /actuator/p2p | jq -c .notReady) $(http "$ip" /actuator/p2p/problems)"
    done
    exit 1
}

# Usage: await SECONDS COMMAND...
await() {
    local end=$((SECONDS + $1))
    shift
    until "$@" &> /dev/null; do
        [ $SECONDS -lt $end ] || return 1
        sleep 2
    done
}

k() { kubectl -n shop "$@"; }
api() { curl -sf -m 30 --cacert pki/apiserver.crt -H "Authorization: Bearer $TOKEN" "$API$1"; }
http() { curl -sf -m 20 -H 'Content-Type: application/json' "${@:3}" "http://$1:8080$2"; }

# These steps edit and apply the scenario's copy of the manifests.

edit() { sed -i "$1" deploy/kubernetes/statefulset.yaml deploy/kubernetes-deployment/deployment.yaml; }
replicas() { edit "s/replicas: .*/replicas: $1/"; }
set_variable() { edit "s|^          env:\$|&\n            - { name: $1, value: \"$2\" }|"; }
unset_variable() { edit "/- { name: $1,/d"; }
image_tag() { sed -i "s/newTag: .*/newTag: $1/" deploy/kubernetes{,-deployment}/kustomization.yaml; }
new_cookie() { echo "BARREL_P2P_COOKIE=$(head -c 32 /dev/urandom | base64)" > deploy/kubernetes/cookie.env; }

bootstrap_timeout() {
    BOOTSTRAP_TIMEOUT=$1
    set_variable BARREL_P2P_HEALTH_BOOTSTRAPTIMEOUT "$1s"
}

apply() {
    local directory=deploy/kubernetes
    [ "$KIND" = statefulset ] || directory=deploy/kubernetes-deployment
    k apply --validate=strict --warnings-as-errors -k $directory &>> "$LOGS/kubectl.log" || fail "kubectl refuses the manifests"
}

# These steps look at the pods and disturb them.

READY='select(any(.status.conditions[]?; .type == "Ready" and .status == "True"))'

# Applies a jq filter to each pod that is not terminating.
pods() { api /api/v1/namespaces/shop/pods | jq -r ".items[] | select(.metadata.deletionTimestamp == null) | $1"; }
count_is() { [ "$(pods "$2 | .metadata.name" | wc -l)" = "$1" ]; }
ready_are() { count_is "$1" "$READY"; }
crashing_are() { count_is "$1" 'select(.status.containerStatuses[0].restartCount > 0)'; }
only_ready_are() { [ "$(api /api/v1/namespaces/shop/pods | jq '.items | length')" = "$1" ] && ready_are "$1"; }

alive_are() {
    [ "$(for ip in $(pods '.status.podIP // empty'); do http "$ip" /actuator/health/liveness -o /dev/null && echo; done | wc -l)" = "$1" ]
}

# Usage: await_rollout NAME REPLICAS [SECONDS]
await_rollout() {
    local began=$SECONDS
    k rollout status "$KIND/barrel-p2p" --timeout="${3:-400}s" &>> "$LOGS/kubectl.log" && await 200 only_ready_are "$2" || fail "$1 stalls"
    note "$1 ended after $((SECONDS - began)) s"
}

# Kills the JVM of each ready pod, as a lack of memory would.
kill_ready_jvms() {
    kill -KILL $(pods "$READY | .metadata.name + \".pid\"" | xargs cat) && await 60 ready_are 0 || fail "a JVM was not killed"
    note "the JVM of each ready pod was killed"
}

# Cuts the power of the only pod's machine. The pod remains in the state Terminating, since no kubelet confirms its end.
kill_machine() {
    touch "down/$(pods .spec.nodeName)"
    await 180 ready_are 0 || fail "the machine's death was not noticed"
    note "the machine is dead"
}

# Silently drops all UDP packets between the pods that exist now and any later ones.
block_udp() {
    local old
    old="{ $(pods .status.podIP | paste -sd,) }"
    nft "add table bridge firewall; add chain bridge firewall pods { type filter hook forward priority 0; };
        add rule bridge firewall pods ip protocol udp ip saddr $old ip daddr != $old drop;
        add rule bridge firewall pods ip protocol udp ip daddr $old ip saddr != $old drop" || fail "nft refuses the rules"
}

unblock_udp() { nft delete table bridge firewall; }

# These steps keep the record of acknowledged writes, by which each scenario is judged.

# Sets a map entry and a new reminder on a ready pod.
write() {
    local ip text="write $((++WRITES))"
    ip=$(pods "$READY | .status.podIP" | shuf -n 1)
    http "$ip" /api/features/sale -X PUT -d true && http "$ip" /api/reminders -d "{\"text\": \"$text\", \"in\": \"PT5H\"}" ||
        fail "no ready pod accepts a write"
    echo "$text" >> acknowledged
}
WRITES=0

# Tells whether some pod is ready, and each ready pod has the map entry and exactly the acknowledged reminders.
has_all_writes() {
    local ip ready
    ready=$(pods "$READY | .status.podIP")
    for ip in $ready; do
        [ "$(http "$ip" /api/board | jq -r 'select(.sale) | .reminders[].text' | sort)" = "$(sort acknowledged)" ] || return 1
    done
    [ -n "$ready" ]
}

# Checks the record, and adds a write for the next check.
check_writes() {
    await 20 has_all_writes || fail "acknowledged writes are missing after $1"
    note "all $(wc -l < acknowledged) acknowledged writes are on each ready pod after $1"
    write
}

# Usage: rolls_out NAME REPLICAS [SECONDS]
rolls_out() { await_rollout "$@"; check_writes "$1"; }

first_rollout() {
    replicas "$1"
    apply
    await_rollout "the first rollout" "$1"
    : > acknowledged
    write
    check_writes "the first rollout"
    OLD_PODS=$(pods .metadata.name)
}

rolling_update() { k rollout restart "$KIND/barrel-p2p" &>> "$LOGS/kubectl.log" || fail "kubectl refuses the restart"; }

# Watches a Deployment for a minute longer than the bootstrap timeout, which covers the caches of DNS. The kubelet's log has
# every change, so even a new pod that was ready for a moment fails the scenario.
rollout_stays_stopped() {
    local began=$SECONDS
    while [ $((SECONDS - began)) -lt $((BOOTSTRAP_TIMEOUT + 60)) ]; do
        sleep 5
        grep ' ready$' "$LOGS/kubelet.log" | grep -vF "$OLD_PODS" && fail "a new pod became ready $1"
        grep ' terminating$' "$LOGS/kubelet.log" && fail "a pod was stopped $1"
    done
    note "the rollout stayed stopped for $((SECONDS - began)) s $1"
}

# Expects that an update of one replica has begun, and that its new pod cannot join the old one.
rollout_stays_stopped_also_after_a_restart() {
    await 240 alive_are 2 || fail "the new pod does not start"
    rollout_stays_stopped "while the old pod served"
    check_writes "the stopped rollout"
    kill_ready_jvms
    rollout_stays_stopped "after the old pod's JVM was killed"
}

released_manifests_work() {
    cp -r deploy current
    cp -r "$RIG"/../resources/released/3bbcb1f/. deploy
    first_rollout 2
    rolling_update
    rolls_out "the rolling update" 2

    cp -r current/. deploy
    replicas 2
    apply
    rolls_out "the update to today's manifests" 2
}
