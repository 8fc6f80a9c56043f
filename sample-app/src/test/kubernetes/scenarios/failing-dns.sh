# DNS fails, and an update begins. It completes with a database or volumes, and otherwise stalls until DNS answers again.
# Variants: database volumes neither
. "$(dirname "$0")/../control-plane.sh"

bootstrap_timeout 90
first_rollout $FEWEST
situation "failing DNS"
stop_dns
rolling_update
if [ $CHOICE = neither ]; then
    rollout_stays_stalled_also_after_a_restart 2
else
    rolls_out $FEWEST
fi

repair
start_dns
await_rollout $FEWEST
nothing_is_lost
