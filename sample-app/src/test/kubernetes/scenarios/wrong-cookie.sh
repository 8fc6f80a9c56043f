# A rollout with a wrong cookie stalls. Nothing is lost when the old pod's JVM restarts, and a rollout with the right one completes.
# Variants: database volumes neither
. "$(dirname "$0")/../control-plane.sh"

bootstrap_timeout 150
first_rollout $FEWEST
situation "a wrong cookie"
cp cookie.env right.env
new_cookie
apply
if [ $CHOICE = volumes ]; then
    await 120 ready_are 1 && await 240 alive_are 2 || fail "the new pod does not start"
    rollout_stays_stalled "while the old pod served"
    nothing_is_lost
    # The old pod is then refused by the new one, so nobody serves until the repair.
    situation "a wrong cookie, and the old pods restart"
    kill_ready_jvms
    sleep 90
    write
else
    rollout_stays_stalled_also_after_a_restart 2
fi

repair
cp right.env cookie.env
image_tag v2
apply
await_rollout $FEWEST
nothing_is_lost
