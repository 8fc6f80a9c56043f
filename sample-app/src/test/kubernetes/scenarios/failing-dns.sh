# A rollout while DNS fails stops and loses nothing, also when the old pod's JVM restarts. That pod then cannot tell whether
# another one serves, so it need not be ready before DNS answers again. The rollout then ends.
. "$(dirname "$0")/../control-plane.sh"
KIND=deployment

bootstrap_timeout 90
first_rollout 1
stop_dns
rolling_update
rollout_stays_stopped_also_after_a_restart
note "ready pods while DNS fails: $(pods "$READY | .metadata.name" | wc -l)"

start_dns
await 200 count_is 0 "select(.metadata.name == \"$OLD_PODS\")" || fail "the rollout does not resume"
rolls_out "the resumed rollout" 1
