# The StatefulSet of release 3bbcb1f has no service for ready pods. It works with today's jar, and can be updated to today's manifests.
. "$(dirname "$0")/../control-plane.sh"
KIND=statefulset

released_manifests_work
