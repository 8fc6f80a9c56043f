# Two new pods reach each other, but not the old pods, which serve. They do not become ready until they can join those,
# even if the JVMs of all old pods restart.
. "$(dirname "$0")/../control-plane.sh"
KIND=deployment

have_one_peer_each() {
    for ip in $(pods .status.podIP); do
        [ "$(http "$ip" /actuator/p2p/views | jq '.active | length')" = 1 ] || return 1
    done
}

edit 's/maxSurge: 1/maxSurge: 2/'
bootstrap_timeout 150
first_rollout 2
block_udp
rolling_update
await 240 alive_are 4 && await 120 have_one_peer_each || fail "the new pods do not find each other"
rollout_stays_stopped "while the old pods served"
check_writes "the stopped rollout"
kill_ready_jvms
rollout_stays_stopped "after the old pods' JVMs were killed"
check_writes "the restart"

unblock_udp
rolls_out "the resumed rollout" 2
