# Starts etcd, the API server, the controller manager, the scheduler, CoreDNS and kubelet.py, and sources steps.sh.
# The scenario becomes the first process of new network, mount and PID namespaces, so nothing outlasts it or can reach the host's network.
# ControlPlaneIT sets IMAGE, which build-image.sh has filled, LOGS, an empty directory, and VARIANT: see steps.sh.
: "${IMAGE:?}" "${LOGS:?}" "${JAVA_HOME:?}" "${VARIANT:?}"
[ $$ = 1 ] || exec unshare --net --mount --pid --fork --kill-child --mount-proc bash "$0"
set -u
RIG=$(cd "$(dirname "${BASH_SOURCE[0]}")" && pwd)
PROJECT=$RIG/../../../..
. "$RIG/steps.sh"

mount -t tmpfs tmpfs /run && mkdir -p /run/rig/{pki,down,image} && cd /run/rig && mount --bind "$IMAGE" image || exit 1
cp -r "$PROJECT/deploy" .
unset {http,https,all}_proxy {HTTP,HTTPS,ALL}_PROXY
export KUBECONFIG=$PWD/kubeconfig KUBECACHEDIR=$PWD/cache API=https://127.0.0.1:6443 TOKEN=$(openssl rand -hex 16)
export NET=192.0.2. MASK=24 NODAD= SERVICES=198.51.100.0/24
[ -z "${IPV6:-}" ] || NET=2001:db8:: MASK=64 NODAD=nodad SERVICES=2001:db8:1::/112
touch names search acknowledged

start_network() {
    ip link set lo up && ip link add name br0 address 02:00:00:00:00:01 type bridge && ip addr add ${NET}1/$MASK dev br0 $NODAD && ip link set br0 up
}

# A machine counts as dead after 30 s. Its pods are evicted 10 s later, instead of 300 s.
start_control_plane() {
    openssl genrsa -out pki/accounts.key 2048
    echo "$TOKEN,admin,1,system:masters" > pki/tokens
    cat > kubeconfig <<END
apiVersion: v1
kind: Config
current-context: rig
contexts: [{name: rig, context: {cluster: rig, user: admin}}]
users: [{name: admin, user: {token: "$TOKEN"}}]
clusters: [{name: rig, cluster: {server: "$API", certificate-authority: $PWD/pki/apiserver.crt}}]
END
    etcd --data-dir etcd &> "$LOGS/etcd.log" &
    kube-apiserver --etcd-servers http://127.0.0.1:2379 --cert-dir pki --bind-address 127.0.0.1 --advertise-address ${NET}1 \
        --token-auth-file pki/tokens --watch-cache=false --authorization-mode RBAC --service-cluster-ip-range $SERVICES \
        --service-account-issuer https://rig.invalid --service-account-key-file pki/accounts.key \
        --service-account-signing-key-file pki/accounts.key --default-unreachable-toleration-seconds 10 &> "$LOGS/apiserver.log" &
    await 240 api /readyz || return
    kube-controller-manager --kubeconfig kubeconfig --leader-elect=false --secure-port 0 --node-monitor-grace-period 30s \
        --controllers deployment,replicaset,statefulset,disruption,endpointslice,serviceaccount,garbagecollector,podgc \
        --controllers nodelifecycle,taint-eviction-controller,persistentvolume-binder,pvc-protection &> "$LOGS/controllers.log" &
    kube-scheduler --kubeconfig kubeconfig --leader-elect=false --secure-port 0 &> "$LOGS/scheduler.log" &
}

# Answers are cached for 30 s, also negative ones. There is no upstream server.
start_dns() {
    cat > Corefile <<END
.:53 {
    bind ${NET}1
    errors
    kubernetes cluster.local {
        kubeconfig $KUBECONFIG rig
        ttl 30
    }
    cache 30
    loadbalance
}
pods.example:53 {
    bind ${NET}1
    hosts names
}
wildcard.example:53 {
    bind ${NET}1
    file wildcard
}
END
    printf '@ 30 IN SOA ns admin 1 60 60 60 30\n* 30 IN A 192.0.2.1\n' > wildcard
    coredns &>> "$LOGS/coredns.log" &
    DNS=$!
}

stop_dns() { kill "$DNS"; wait "$DNS"; }

# The pods get the environment and the JVM options of the Dockerfile.
start_kubelet() {
    ENTRYPOINT=$(sed -n 's/^ENTRYPOINT //p' deploy/Dockerfile | jq -r '.[:index("-jar")] + ["@options"] | join(" ")') \
    IMAGE_ENV=$(sed -n '/^ENV/,/[^\\]$/p' deploy/Dockerfile | grep -o '[A-Z0-9_]*=[^ ]*' | jq -Rn '[inputs | split("=") | {(.[0]): .[1]}] | add') \
        python3 "$RIG/kubelet.py" &> "$LOGS/kubelet.log" &
}

start_postgresql() {
    local as_nobody="setpriv --reuid nobody --regid $(id -g nobody) --clear-groups"
    install -d -o nobody postgresql
    $as_nobody initdb -D postgresql -U shop --auth trust --no-sync &> "$LOGS/postgresql.log" || fail "initdb fails"
    echo "host all all samenet trust" >> postgresql/pg_hba.conf
    $as_nobody postgres -D postgresql -h ${NET}1 -k "" &>> "$LOGS/postgresql.log" &
    await 60 grep 'ready to accept connections' "$LOGS/postgresql.log" || fail "PostgreSQL does not start"
}

create_namespace() {
    kubectl create namespace shop && kubectl label namespace shop pod-security.kubernetes.io/{enforce,warn}=restricted || return
    for n in {0..11}; do
        echo "---"
        echo "{apiVersion: v1, kind: PersistentVolume, metadata: {name: disk-$n},
            spec: {capacity: {storage: 1Gi}, accessModes: [ReadWriteOnce], hostPath: {path: /unused}}}"
    done | kubectl apply -f - && await 180 api /api/v1/namespaces/shop/serviceaccounts/default
}

{ start_network && start_control_plane && start_dns && start_kubelet && create_namespace; } &> "$LOGS/setup.log" ||
    fail "the control plane did not start"
[ $CHOICE != database ] || start_postgresql
new_cookie
take_manifests "$RELEASE"
note "the control plane runs"
