# A rollout with a wrong cookie stops and loses nothing, also when the old pod's JVM restarts. A rollout with the right one ends.
. "$(dirname "$0")/../control-plane.sh"
KIND=deployment

bootstrap_timeout 150
first_rollout 1
cp deploy/kubernetes/cookie.env right.env
new_cookie
apply
rollout_stays_stopped_also_after_a_restart
check_writes "the restart"

cp right.env deploy/kubernetes/cookie.env
image_tag v2
apply
rolls_out "the corrected rollout" 1
