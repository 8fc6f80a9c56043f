# A rollout behind blocked UDP stops and loses nothing, also when the old pod's JVM restarts. It ends once UDP passes.
. "$(dirname "$0")/../control-plane.sh"
KIND=deployment

bootstrap_timeout 150
first_rollout 1
block_udp
rolling_update
rollout_stays_stopped_also_after_a_restart
check_writes "the restart"

unblock_udp
await 200 count_is 0 "select(.metadata.name == \"$OLD_PODS\")" || fail "the rollout does not resume"
rolls_out "the resumed rollout" 1
