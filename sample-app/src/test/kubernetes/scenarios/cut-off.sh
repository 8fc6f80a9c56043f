# A policy cuts the only replica off from UDP and from the application's database, which its readiness includes. Somebody tries a
# rolling update. Later the database returns, first for the old pod, and UDP returns last.
# Variants: database volumes neither
. "$(dirname "$0")/../control-plane.sh"

block_database() {
    nft "add table inet database; flush table inet database; add chain inet database pods { type filter hook input priority 0; };
        add rule inet database pods $* tcp dport 5432 reject with tcp reset" || fail "nft refuses the rules"
}

[ $CHOICE = database ] || { start_postgresql; add_data_source; }
indicators=readinessState,db
[ $CHOICE != neither ] || indicators+=,p2p
set_variable MANAGEMENT_ENDPOINT_HEALTH_GROUP_READINESS_INCLUDE $indicators
set_variable SPRING_DATASOURCE_HIKARI_CONNECTIONTIMEOUT 3000
bootstrap_timeout 60
first_rollout 1

block_udp
block_database
await 120 ready_are 0 || fail "the pod stays ready"
rolling_update
[ $CHOICE != neither ] || await 240 alive_are 2 || fail "the new pod does not start"
sleep $((BOOTSTRAP_TIMEOUT + 50))

show_problems
situation "the database returns to a pod that was cut off"
# A StatefulSet has replaced its pod already.
if [ $CHOICE != volumes ]; then
    block_database ip saddr != "$OLD_ADDRESSES"
    await 120 ready_are 1 || fail "the old pod does not serve again"
    sleep 45
    check_writes
fi
nft delete table inet database
if [ $CHOICE = neither ]; then
    rollout_stays_stalled "while UDP was blocked"
    repair
    unblock_udp
fi
await_rollout 1
nothing_is_lost
