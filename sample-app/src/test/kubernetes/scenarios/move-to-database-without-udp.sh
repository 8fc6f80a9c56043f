# The overlay that enables the database is applied while UDP is blocked. With volumes the rollout completes, and each pod stores its
# volume's entries. With neither it stalls until UDP passes.
# Variants: volumes neither
. "$(dirname "$0")/../control-plane.sh"

bootstrap_timeout 60
first_rollout $FEWEST
situation "the overlay enables the database while UDP is blocked"
block_udp
apply_database_overlay
if [ $CHOICE = neither ]; then
    await 240 alive_are 2 || fail "the new pod does not start"
    rollout_stays_stalled "while the old pod served"
    check_writes
else
    rolls_out 2
fi

repair
unblock_udp
await_rollout $FEWEST
nothing_is_lost
