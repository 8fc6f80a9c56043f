# The machine of the only replica dies, and DNS goes on listing its pod. The replacement serves the data from PostgreSQL.
. "$(dirname "$0")/../control-plane.sh"
KIND=deployment

as_nobody() { setpriv --reuid nobody --regid "$(id -g nobody)" --clear-groups "$@"; }
install -d -o nobody postgresql
as_nobody initdb -D postgresql -U shop --auth trust --no-sync &> "$LOGS/postgresql.log" || fail "initdb fails"
echo "host all all $NET.0/24 trust" >> postgresql/pg_hba.conf
as_nobody postgres -D postgresql -h $NET.1 -k "" &>> "$LOGS/postgresql.log" &
await 60 grep 'ready to accept connections' "$LOGS/postgresql.log" || fail "PostgreSQL does not start"

set_variable SPRING_AUTOCONFIGURE_EXCLUDE ""
set_variable SPRING_DATASOURCE_URL "jdbc:postgresql://$NET.1/postgres?user=shop"
set_variable BARREL_P2P_JDBC_ENABLED true
set_variable BARREL_P2P_JDBC_INITIALIZESCHEMA always
bootstrap_timeout 90
first_rollout 1
kill_machine
await 300 ready_are 1 || fail "the replacement does not become ready"
k get pod "$OLD_PODS" > /dev/null || fail "the dead pod is gone, so the replacement had nothing to wait for"
check_writes "the replacement"
