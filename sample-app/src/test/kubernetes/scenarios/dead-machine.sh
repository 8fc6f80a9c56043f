# The machine of the only replica dies, and DNS goes on listing its pod. The replacement becomes ready without anybody's help.
# The data was only on that machine, so the replacement starts empty.
. "$(dirname "$0")/../control-plane.sh"
KIND=deployment

bootstrap_timeout 90
first_rollout 1
kill_machine
await 300 ready_are 1 || fail "the replacement does not become ready"
k get pod "$OLD_PODS" > /dev/null || fail "the dead pod is gone, so the replacement had nothing to wait for"
: > acknowledged
write
check_writes "the replacement"
