# UDP is blocked between all pods, and an update begins. With a database or volumes it completes, each pod accepts writes, and these
# merge once UDP passes. With neither it stalls until then.
# Variants: database volumes neither
. "$(dirname "$0")/../control-plane.sh"

count=2
[ $CHOICE != neither ] || count=1
bootstrap_timeout 150
first_rollout $count
situation "blocked UDP"
block_udp
rolling_update
if [ $CHOICE = neither ]; then
    rollout_stays_stalled_also_after_a_restart 2
else
    rolls_out 2
    sleep 60
    note "writes that some ready pod lacks: $(missing)"
    [ $CHOICE != database ] || await 200 has_all_writes || fail "the writes do not travel through the database"
fi

repair
unblock_udp
await_rollout $count
nothing_is_lost
