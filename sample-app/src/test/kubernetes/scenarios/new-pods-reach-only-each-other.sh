# Two new pods reach each other, but not the old pods, which serve. They do not become ready until they can join those,
# even if the JVMs of all old pods restart.
# Variants: neither
. "$(dirname "$0")/../control-plane.sh"

have_one_peer_each() {
    for ip in $(pods .status.podIP); do
        [ "$(http "$ip" /actuator/p2p/views | jq '.active | length')" = 1 ] || return 1
    done
}

edit 's/maxSurge: 1/maxSurge: 2/'
bootstrap_timeout 150
first_rollout 2
situation "new pods reach only each other"
old="{ $(paste -sd, <<< "$OLD_ADDRESSES") }"
block_udp ip saddr "$old" ip daddr != "$old"
block_udp ip daddr "$old" ip saddr != "$old"
rolling_update
await 240 alive_are 4 && await 120 have_one_peer_each || fail "the new pods do not find each other"
rollout_stays_stalled_also_after_a_restart 4

repair
unblock_udp
await_rollout 2
nothing_is_lost
