package io.barrel.p2p.spring.boot.actuate;

import static org.assertj.core.api.Assertions.assertThat;
import static org.mockito.ArgumentMatchers.any;
import static org.mockito.BDDMockito.given;
import static org.mockito.Mockito.mock;
import static org.mockito.Mockito.never;
import static org.mockito.Mockito.verify;

import io.barrel.p2p.internal.base.problem.ProblemCode;
import io.barrel.p2p.membership.JoinException;
import io.barrel.p2p.path.MigrationException;
import io.barrel.p2p.security.Pin;
import io.barrel.p2p.security.TrustStoreFullException;
import io.barrel.p2p.service.ServiceInstance;
import io.barrel.p2p.spring.boot.MockNode;
import io.barrel.p2p.wire.MalformedInputException;
import java.io.File;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.URLEncoder;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.Base64;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import org.json.JSONException;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.NullSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.skyscreamer.jsonassert.JSONAssert;
import org.springframework.boot.WebApplicationType;

/** What {@code /actuator/p2p} answers over real HTTP, whatever the web server (docs/reference/endpoint.md). */
abstract class P2pEndpointContract extends EndpointOverHttp {

    private static final String VIEWS = """
            {"active": [{"node": "orders@b", "address": "10.0.0.2:9100", "since": "2026-01-02T03:04:05Z",
                         "rttMillis": 1.5}],
             "passive": [{"node": "orders@c", "address": "10.0.0.3:9100", "lastSeen": "2026-01-02T03:04:05Z",
                          "failures": 2}],
             "activeSize": 5, "passiveSize": 30}""";

    private static final String AUTH =
            """
            {"enabled": true, "trustMode": "tofu", "keySuccession": "accept", "trustedPeers": 1,
             "attempts": {"incoming": {"ok": 3, "fail": 1}, "outgoing": {"ok": 2, "fail": 0}},
             "failures": {"key_mismatch": 1},
             "handshakeMillis": {"p50": 1.5, "p95": 2.5, "max": 9.0},
             "identity": {"fingerprint": "%s", "publicKey": "%s", "createdAt": "2026-01-02T03:04:05Z"},
             "certificate": {"fingerprint": "cd34", "notBefore": "2026-01-02T03:04:05Z",
                             "notAfter": "2026-01-02T03:05:05Z"}}""".formatted(MockNode.KEY.fingerprint(), Base64.getEncoder().encodeToString(MockNode.KEY.bytes()));

    private static final String REVOCATION = """
            {"node": "orders@c", "keys": ["%s"], "reason": "laptop stolen", "issuedAt": "2026-01-02T03:04:05Z",
             "issuer": "orders@a", "issuerKey": "%s", "effect": "in_force"}""".formatted("ab".repeat(32), "cd".repeat(32));

    private static final String ROLLUP = """
            {"election": "rollup", "leader": "orders@b", "term": "117687145457844224",
             "candidates": ["orders@a", "orders@b"]}""";

    private static final String REPORTS = """
            {"election": "shop/reports", "candidates": ["orders@c"]}""";

    private static final String INVOICES = """
            {"job": "invoices", "recurrence": "every:PT15M", "nodes": ["orders@a", "orders@b"], "runningAt": "orders@b",
             "next": "2026-01-02T03:04:05Z", "attempts": 1, "missed": 4, "overrunning": false, "off": false,
             "lastRun": {"scheduledFor": "2026-01-02T03:04:05Z", "node": "orders@a", "startedAt": "2026-01-02T03:04:05Z",
                         "tookMillis": 1500, "attempt": 3, "givenUp": false},
             "lastFailure": {"scheduledFor": "2026-01-02T03:04:05Z", "node": "orders@c", "startedAt": "2026-01-02T03:04:05Z",
                             "tookMillis": 1500, "attempt": 2, "error": "no paper", "givenUp": false}%s}""";

    private static final String INVOICES_RAN = """
            , "lastRuns": [{"scheduledFor": "2026-01-02T03:04:05Z", "node": "orders@a",
                            "startedAt": "2026-01-02T03:04:05Z", "tookMillis": 1500, "attempt": 3, "givenUp": false}]""";

    private static final String PATH = """
            {"node": "orders@b", "address": "10.0.0.2:9100", "localPort": 9100, "via": [], "since": "2026-01-02T03:04:05Z",
             "rttMillis": 1.5, "window": 12000, "packetSize": 1452, "packetsSent": 7, "packetsLost": 1, "bytesSent": 10, "bytesReceived": 20}""";

    private static final String PIN = """
            {"node": "orders@b", "fingerprint": "%s", "addedAt": "2026-01-02T03:04:05Z", "source": "%s"}""";

    P2pEndpointContract(WebApplicationType type) {
        super(type);
    }

    @ParameterizedTest
    @ValueSource(strings = {"", "*/*", "application/json"})
    void summaryIsJsonForAnyClient(String accept) {
        HttpResponse<String> response = send("GET", "", null, accept);

        assertThat(response.statusCode()).isEqualTo(200);
        assertThat(response.headers().firstValue("Content-Type").orElse("")).contains("json");
        assertJson(response, """
                {"node": {"id": "orders@a", "state": "joined", "address": "10.0.0.1:9100", "incarnation": "7",
                          "fingerprint": "ab12", "version": "0.1.0", "startedAt": "2026-01-02T03:04:05Z"},
                 "views": {"active": ["orders@b"], "passive": ["orders@c"], "activeSize": 5, "passiveSize": 30},
                 "auth": %s,
                 "members": {"alive": 1, "suspect": 0, "dead": 1, "left": 0},
                 "sync": {"state": "synchronized", "progress": 1.0, "entries": 10, "expectedEntries": 40, "tombstones": 0,
                          "horizon": "2025-12-23T03:04:05Z", "bytes": 0, "maxBytes": 0, "setAside": 0},
                 "scope": {"conflicts": []},
                 "services": 1, "leaders": 2, "shards": 1, "schedules": 1, "reminders": 1, "maps": 1, "caches": 0,
                 "connections": 1, "access": "read_only"}""".formatted(AUTH));
        unrestricted = true;
        assertThat(send("GET", "", null, accept).body()).contains("\"access\":\"unrestricted\"");
    }

    @ParameterizedTest
    @ValueSource(strings = {"", "*/*", "application/json"})
    void sectionIsJsonForAnyClient(String accept) {
        assertJson(send("GET", "/views", null, accept), VIEWS);
    }

    @Test
    void sectionsAnswerWithTheirKeys() {
        assertJson(get("/auth"), AUTH);
        assertJson(get("/trust"), "{'pins': [" + pin("tofu") + "], 'total': 1}");
        assertJson(get("/trust/orders@b"), pin("tofu"));
        assertJson(get("/revocations"), "{'revocations': [" + REVOCATION + "], 'total': 1}");
        assertJson(get("/members"), """
                {"members": [
                   {"node": "orders@c", "incarnation": "8", "status": "dead", "address": "10.0.0.3:9100",
                    "metadata": {}, "since": "2026-01-02T03:04:07Z", "accuser": "orders@b", "reason": "probe_failed"},
                   {"node": "orders@a", "incarnation": "7", "status": "alive", "address": "10.0.0.1:9100",
                    "metadata": {"region": "eu"}, "since": "2026-01-02T03:04:06Z", "version": "0.2.0"}],
                 "total": 2,
                 "suspicions": [
                   {"node": "orders@c", "incarnation": "8", "accuser": "orders@b", "reason": "probe_failed",
                    "since": "2026-01-02T03:04:05Z", "outcome": "confirmed", "ended": "2026-01-02T03:04:07Z"}]}""");
        assertJson(get("/gossip"), """
                {"eager": ["orders@b"], "lazy": ["orders@c"], "cachedMessages": 3, "cachedBytes": 4000, "missing": 2}""");
        String prices = """
                {"service": "prices",
                 "instances": [{"node": "orders@b", "since": "2026-01-02T03:04:05Z", "metadata": {"zone": "eu"}}]}""";
        assertJson(get("/services"), "{'services': [" + prices + "], 'total': 1}");
        assertJson(get("/services/prices"), prices);
        assertJson(get("/leaders"), "{'leaders': [" + ROLLUP + ", " + REPORTS + "], 'total': 2, 'matching': 2}");
        assertJson(get("/leaders/shop/reports"), REPORTS);
        assertJson(get("/shards"), """
                {"shards": [{"group": "orders", "partitions": 16, "owners": [{"node": "orders@a", "partitions": 15}],
                             "unowned": 1, "moving": 1, "held": 15, "conflicting": ["orders@c"], "acquiring": 2, "failed": [7]}],
                 "total": 1, "matching": 1}""");
        assertJson(get("/schedules"), "{'schedules': [" + INVOICES.formatted("") + "], 'total': 1, 'matching': 1}");
        assertJson(get("/schedules/invoices"), INVOICES.formatted(INVOICES_RAN));
        assertJson(get("/reminders"), """
                {"topics": [{"topic": "trial-ends", "nodes": ["orders@b"], "waiting": 1, "overdue": 0, "failed": 0,
                             "overrunning": 0,
                             "next": "2026-01-02T03:04:05Z"}],
                 "total": 1, "matching": 1}""");
        unrestricted = true;
        assertJson(get("/reminders/trial-ends"), """
                {"topic": "trial-ends", "nodes": ["orders@b"],
                 "reminders": [
                   {"reminder": "alice", "next": "2026-01-02T03:04:05Z", "attempts": 2, "overdue": false, "failed": false,
                    "overrunning": false, "retrying": true,
                    "lastRun": {"scheduledFor": "2026-01-02T03:04:05Z", "node": "orders@c",
                                "startedAt": "2026-01-02T03:04:05Z", "tookMillis": 1500, "attempt": 2,
                                "error": "no paper", "givenUp": false}}],
                 "total": 1, "matching": 1,
                 "lastRuns": [
                   {"reminder": "alice", "scheduledFor": "2026-01-02T03:04:05Z", "node": "orders@c",
                    "startedAt": "2026-01-02T03:04:05Z", "tookMillis": 1500, "attempt": 2, "error": "no paper",
                    "givenUp": false}],
                 "namesShown": true}""");
        assertJson(get("/maps"), "{'maps': [{'map': 'flags', 'entries': 1, 'hidden': 2}], 'total': 1, 'matching': 1}");
        assertJson(
                get("/maps/flags"),
                "{'map': 'flags', 'entries': [{'key': 'beta', 'value': '******'}], 'total': 1, 'matching': 1, 'keysShown': true, 'valuesShown': false}");
        unrestricted = false;
        assertJson(get("/connections"), """
                {"connections": [{"node": "orders@b", "address": "10.0.0.2:9100", "via": [], "dialled": true, "active": true,
                   "assurance": "cookie_only", "incarnation": "9", "since": "2026-01-02T03:04:05Z", "rttMillis": 1.5,
                   "bytesSent": 10, "bytesReceived": 20, "framesSent": 1, "framesReceived": 2}],
                 "total": 1}""");
        assertJson(get("/paths"), "{'paths': [" + PATH + "], 'total': 1}");
        assertJson(get("/paths/orders@b"), PATH);
        assertJson(get("/streams"), """
                {"streams": [{"node": "orders@b", "tag": "backup", "openedHere": true, "since": "2026-01-02T03:04:05Z", "written": 30,
                              "confirmed": 20, "arrived": 10}],
                 "total": 1}""");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {"stock/v1", "io.acme.Stock", "Lager für Äpfel", "東京", "a;b", "50%", "a\\b", "a?b#c", "..", "//"})
    void serviceOfAnyNameIsFound(String name) {
        List<ServiceInstance> instances = mock.services.registry.lookup("prices");
        given(mock.services.registry.lookup(name)).willReturn(instances);
        String encoded = URLEncoder.encode(name, StandardCharsets.UTF_8);

        assertThat(get("/services?name=" + encoded).body()).contains("\"node\":\"orders@b\"");
        if (name.matches("[\\p{L}/. \\d]*[\\p{L}\\d]")) {
            assertThat(get("/services/" + encoded.replace("+", "%20").replace("%2F", "/"))
                            .body())
                    .contains("\"node\":\"orders@b\"");
        }
    }

    @ParameterizedTest
    @CsvSource({
        "/nonsense,          unknown_section",
        "/nonsense/entry,    unknown_section",
        "/shards/nonsense,   unknown_group",
        "/views/orders@b,    unknown_path",
        "/trust/orders@zzz,  unknown_node",
        "/trust/nonsense,    unknown_node",
        "/paths/orders@zzz,  unknown_node",
        "/services/nonsense, unknown_service",
        "/leaders/nonsense,  unknown_election",
        "/schedules/nonsense, unknown_job",
        "/reminders/nonsense, unknown_topic",
        "/maps/nonsense,     unknown_map",
        "/caches/nonsense,   unknown_cache"
    })
    void unknownPathIsNotFoundWithAReason(String path, String error) {
        assertFailure(get(path), 404, error);
    }

    @Test
    void stoppedNodeStillAnswers() {
        given(mock.node.authentication()).willReturn(Optional.empty());
        mock.node.stop();

        assertThat(get("").body()).contains("\"node\":{\"state\":\"stopped\"}");
        assertFailure(get("/auth"), 503, "not_running");
        assertFailure(get("/trust"), 503, "not_running");
        assertFailure(get("/revocations"), 503, "not_running");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "/rotate/identity",
                "/rotate/certificate",
                "/membership/leave",
                "/trust/orders@b",
                "/revocations/orders@c",
                "/leaders/rollup",
                "/reminders/trial-ends",
                "/maps/flags",
                "/paths/orders@b"
            })
    void readOnlyEndpointAllowsNoWrite(String path) {
        assertThat(post(path, null).statusCode()).isEqualTo(405);
        assertThat(post(path, "{}").statusCode()).isEqualTo(405);
        assertThat(post(path, "{}").body()).contains("read_only", "management.endpoint.p2p.access=unrestricted");
        assertThat(post(path + "?onNode=orders@b", "{}").statusCode()).isEqualTo(421);
        assertThat(send("DELETE", path, null, "").statusCode()).isEqualTo(405);
        verify(mock.keyRotation, never()).rotateIdentity();
        verify(mock.keyRotation, never()).rotateCertificate();
        verify(mock.trustStore, never()).remove(any());
        verify(mock.revocations, never()).revoke(any(), any());
        verify(mock.leaders.elections, never()).resign(any(), any());
        verify(mock.leaders.reminders, never()).cancel(any(), any());
        verify(mock.maps.flags, never()).put(any(), any());
        verify(mock.maps.flags, never()).remove(any());
        verify(mock.paths, never()).migrate(any(), any());
    }

    @Test
    void reminderIsCancelledOrFiredNow() {
        unrestricted = true;

        assertJson(post("/reminders/trial-ends", "{\"reminder\": \"alice\", \"change\": \"cancel\"}"), """
                {"topic": "trial-ends", "reminder": "alice", "change": "cancelled"}""");
        assertJson(post("/reminders/trial-ends", "{\"reminder\": \"alice\", \"change\": \"now\"}"), """
                {"topic": "trial-ends", "reminder": "alice", "change": "hurried"}""");
        assertFailure(
                post("/reminders/trial-ends", "{\"reminder\": \"bob\", \"change\": \"cancel\"}"),
                404,
                "unknown_reminder");
        assertFailure(
                post("/reminders/trial-ends", "{\"reminder\": \"alice\", \"change\": \"eat\"}"),
                400,
                "malformed_input");
    }

    @ParameterizedTest
    @NullSource
    @ValueSource(strings = "{}")
    void rotationTakesNoBodyOrAnEmptyObject(@Nullable String body) {
        unrestricted = true;
        String separator = File.separator.replace("\\", "\\\\");

        assertJson(post("/rotate/identity", body), """
                {"keyFile": "/data/node.key", "certFile": "/data/node.pub", "backupDir": "/data/backups/1",
                 "fingerprint": "cafe", "restartRequired": false}""".replace("/", separator));
        assertThat(post("/rotate/certificate", body).body()).contains("\"restartRequired\":false");
        assertThat(audited)
                .containsExactly(
                        "anonymous P2P_KEY_ROTATED identity cafe", "anonymous P2P_KEY_ROTATED certificate beef");
    }

    @Test
    void rotationIsRolledBack() {
        unrestricted = true;

        assertThat(post("/rotate/rollback-identity", null).body()).contains("\"fingerprint\":\"0cafe\"");
        assertThat(post("/rotate/rollback-certificate", null).body()).contains("\"fingerprint\":\"0beef\"");
        assertThat(audited)
                .containsExactly(
                        "anonymous P2P_KEY_ROLLED_BACK identity 0cafe",
                        "anonymous P2P_KEY_ROLLED_BACK certificate 0beef");
        given(mock.keyRotation.rollbackIdentity()).willThrow(new IllegalStateException("no backup"));
        assertFailure(post("/rotate/rollback-identity", null), 409, "wrong_state");
    }

    @Test
    void membershipOperationsAnswerWithTheViews() {
        unrestricted = true;

        assertJson(post("/membership/join", "{\"contact\": \"orders@b:9100\"}"), VIEWS);
        verify(mock.membership).join("orders@b:9100");
        assertJson(post("/membership/leave", null), VIEWS);
        verify(mock.node).leave();
    }

    @Test
    void pinsAreAddedAndRemovedByAnOperator() {
        unrestricted = true;

        assertJson(post("/trust/orders@b", key(MockNode.KEY.bytes())), pin("operator"));
        verify(mock.trustStore).pin(MockNode.ACTIVE, MockNode.KEY, Pin.Source.OPERATOR);

        HttpResponse<String> removed = send("DELETE", "/trust/orders@b", null, "");
        assertThat(removed.statusCode()).isEqualTo(204);
        assertThat(removed.body()).isEmpty();
        assertThat(audited).containsExactly("anonymous P2P_KEY_PINNED orders@b", "anonymous P2P_KEY_UNPINNED orders@b");
    }

    @Test
    void nodesAreRevokedByAnOperator() {
        unrestricted = true;

        assertJson(post("/revocations/orders@c", "{\"reason\": \"laptop stolen\"}"), REVOCATION);

        verify(mock.revocations).revoke(MockNode.PASSIVE, "laptop stolen");
        assertThat(audited).containsExactly("anonymous P2P_NODE_REVOKED orders@c");
    }

    @Test
    void operatorMakesTheLeaderResign() {
        unrestricted = true;

        assertJson(post("/leaders/rollup", null), ROLLUP);
        verify(mock.leaders.elections).resign("rollup", Duration.ofMinutes(1));
        assertJson(post("/leaders/rollup", "{\"abstain\": \"5m\"}"), ROLLUP);
        verify(mock.leaders.elections).resign("rollup", Duration.ofMinutes(5));
        assertThat(audited)
                .containsExactly(
                        "anonymous P2P_LEADER_RESIGNED rollup PT1M", "anonymous P2P_LEADER_RESIGNED rollup PT5M");

        assertFailure(post("/leaders/rollup", "{\"abstain\": \"soon\"}"), 400, "malformed_input");
        assertFailure(post("/leaders/rollup", "{\"abstain\": \"25h\"}"), 400, "malformed_input");
        assertFailure(post("/leaders/nonsense", null), 404, "unknown_election");
        given(mock.leaders.elections.resign(any(), any())).willThrow(new IllegalStateException("takes no part"));
        assertFailure(post("/leaders/rollup", null), 409, "wrong_state");
    }

    @Test
    void anOperatorMovesALinkToAnotherPort() {
        unrestricted = true;

        assertJson(post("/paths/orders@b", null), PATH);
        verify(mock.paths).migrate(MockNode.ACTIVE, Duration.ofSeconds(5));

        noneMoves(MigrationException.Reason.TIMEOUT);
        assertFailure(post("/paths/orders@b", null), 503, "migration_failed");
        noneMoves(MigrationException.Reason.NOT_LINKED);
        assertFailure(post("/paths/orders@b", null), 404, "unknown_node");
        assertFailure(post("/paths/nonsense", null), 404, "unknown_node");
    }

    private void noneMoves(MigrationException.Reason reason) {
        given(mock.paths.migrate(any(), any()))
                .willReturn(CompletableFuture.failedStage(new MigrationException(reason, "nothing arrived")));
    }

    @Test
    void anOperatorChangesAKeyOfAMap() {
        unrestricted = true;

        assertJson(
                post("/maps/flags", "{\"key\": \"beta\", \"value\": false}"),
                "{'map': 'flags', 'key': 'beta', 'change': 'written'}");
        verify(mock.maps.flags).put(any(), any());
        assertJson(
                post("/maps/flags", "{\"key\": \"beta\", \"remove\": true}"),
                "{'map': 'flags', 'key': 'beta', 'change': 'removed'}");
        verify(mock.maps.flags).remove(any());
        assertThat(audited)
                .containsExactly("anonymous P2P_MAP_CHANGED beta written", "anonymous P2P_MAP_CHANGED beta removed");

        assertFailure(post("/maps/flags", "{\"value\": false}"), 400, "missing_parameter");
        assertFailure(post("/maps/flags", "{\"key\": \"beta\"}"), 400, "missing_parameter");
        given(mock.maps.flags.put(any(), any())).willThrow(new IllegalArgumentException("too long"));
        assertFailure(post("/maps/flags", "{\"key\": \"beta\", \"value\": 1}"), 400, "malformed_input");
    }

    @Test
    void requestThatCannotBeUnderstoodIsRefusedWithAReason() {
        unrestricted = true;
        given(mock.membership.join("nowhere")).willThrow(new MalformedInputException("'nowhere' is not a contact"));

        assertFailure(post("/membership/join", null), 400, "missing_parameter");
        assertFailure(post("/membership/join", "{}"), 400, "missing_parameter");
        assertFailure(post("/membership/join", "{\"contact\": \"nowhere\"}"), 400, "malformed_input");
        assertFailure(post("/trust/nonsense", key(new byte[32])), 400, "malformed_input");
        assertFailure(post("/trust/orders@b", key(new byte[31])), 400, "malformed_input");
        assertFailure(post("/trust/orders@b", "{\"publicKey\": \"***\"}"), 400, "malformed_input");
        assertFailure(post("/revocations/orders@c", null), 400, "missing_parameter");
        assertFailure(post("/revocations/nonsense", "{\"reason\": \"stolen\"}"), 400, "malformed_input");
        assertFailure(post("/revocations/orders@a", "{\"reason\": \"stolen\"}"), 400, "own_node");
        given(mock.revocations.revoke(any(), any())).willThrow(new MalformedInputException("the reason is too long"));
        assertFailure(post("/revocations/orders@c", "{\"reason\": \"long\"}"), 400, "malformed_input");
        assertThat(audited).isEmpty();
    }

    @Test
    void bodyOfAnotherContentTypeIsRefused() {
        unrestricted = true;
        HttpRequest form = HttpRequest.newBuilder(uri("/actuator/p2p/membership/join"))
                .header("Content-Type", "application/x-www-form-urlencoded")
                .POST(BodyPublishers.ofString("contact=orders@b:9100"))
                .build();

        assertThat(exchange(form).statusCode()).isEqualTo(415);
        verify(mock.membership, never()).join(any());
    }

    @Test
    void unknownOperationIsNotFoundWithAReason() {
        unrestricted = true;

        assertFailure(post("/rotate/nonsense", null), 404, "unknown_operation");
        assertFailure(send("DELETE", "/views/orders@b", null, ""), 404, "unknown_operation");
        assertFailure(send("DELETE", "/revocations/orders@c", null, ""), 404, "unknown_operation");
        assertFailure(send("DELETE", "/trust/orders@zzz", null, ""), 404, "unknown_node");
        assertFailure(send("DELETE", "/trust/nonsense", null, ""), 404, "unknown_node");
    }

    @Test
    void failedOperationReportsWhyWithoutAStackTrace() {
        unrestricted = true;
        TrustStoreFullException full = mock(TrustStoreFullException.class);
        given(full.getMessage()).willReturn("the trust store is full");
        given(mock.membership.join(any()))
                .willReturn(CompletableFuture.failedStage(new JoinException("orders@b did not answer")));
        given(mock.keyRotation.rotateIdentity())
                .willThrow(new UncheckedIOException(new IOException("no space left on device")));
        given(mock.keyRotation.rotateCertificate()).willThrow(new ArithmeticException("secret detail"));
        given(mock.trustStore.pin(any(), any(), any())).willThrow(full);
        given(mock.revocations.revoke(any(), any()))
                .willReturn(CompletableFuture.failedStage(new UncheckedIOException(new IOException("disk full"))));

        assertFailure(post("/membership/join", "{\"contact\": \"orders@b:9100\"}"), 503, "join_failed");
        assertFailure(post("/rotate/identity", null), 503, "io_error");
        assertFailure(post("/trust/orders@b", key(new byte[32])), 409, "trust_store_full");
        assertFailure(post("/revocations/orders@c", "{\"reason\": \"stolen\"}"), 503, "io_error");
        HttpResponse<String> unforeseen = post("/rotate/certificate", null);
        assertFailure(unforeseen, 503, "internal_error");
        assertThat(unforeseen.body()).doesNotContain("secret detail").doesNotContain("Exception");
        mock.node.stop();
        assertFailure(post("/rotate/identity", null), 503, "not_running");
        assertThat(audited).isEmpty();
    }

    @Test
    void otherEndpointsShowTheNodeToo() {
        unrestricted = true;

        assertThat(actuator("/health/p2p").body())
                .startsWith("{\"details\":{\"state\":\"joined\",")
                .contains("UP");
        assertThat(actuator("/info").body()).contains("{\"node\":\"orders@a\",\"cluster\":\"blue\",");
        assertThat(actuator("/metrics/barrel.p2p.events.dropped").statusCode()).isEqualTo(200);
    }

    @ParameterizedTest
    @ValueSource(strings = {"/env/barrel.p2p.cookie", "/configprops/barrel.p2p"})
    void cookieIsMaskedEvenWhereValuesAreShown(String path) {
        unrestricted = true;

        HttpResponse<String> response = actuator(path);

        assertThat(response.statusCode()).isEqualTo(200);
        assertThat(response.body()).contains("******").doesNotContain("s3cret");
        assertThat(actuator("/configprops/barrel.p2p").body()).contains("\"clusterName\":\"blue\"");
    }

    private static String key(byte[] raw) {
        return "{\"publicKey\": \"" + Base64.getEncoder().encodeToString(raw) + "\"}";
    }

    private static String pin(String source) {
        return PIN.formatted(MockNode.KEY.fingerprint(), source);
    }

    @Test
    void groupShowsTheOwnerOfEachPartition() {
        String group = """
                {"group": "orders", "partitions": 16, "owners": [{"node": "orders@a", "partitions": 15}], "unowned": 1,
                 "moving": 1, "held": 15, "conflicting": ["orders@c"], "acquiring": 2, "failed": [7],
                 "assignments": [%s], "total": 16, "matching": %d}""";

        assertJson(get("/shards/orders?partition=0"), group.formatted("{'partition': 0, 'owner': 'orders@a'}", 1));
        assertJson(get("/shards/orders?partition=16"), group.formatted("", 0));
        assertJson(get("/shards?name=orders&state=unowned"), group.formatted("{'partition': 7}", 1));
        assertJson(
                get("/shards?name=orders&state=moving"),
                group.formatted("{'partition': 3, 'owner': 'orders@a', 'movingTo': 'orders@b'}", 1));
        assertJson(
                get("/shards?name=orders&search=@A&offset=7&limit=1"),
                group.formatted("{'partition': 8, 'owner': 'orders@a'}", 15));
        assertFailure(get("/shards/orders?state=lost"), 400, "malformed_input");
        assertFailure(get("/shards/orders?partition=-1"), 400, "malformed_input");
    }

    @Test
    void problemsSayWhatIsWrongAndWhatToDo() {
        mock.problems.raise(ProblemCode.PARTITIONS_WITHOUT_OWNER.error("orders", "Unserved.", "Serve it."));
        mock.problems.raise(ProblemCode.JOB_FAILING.error("known", "Fails.", "Mend it."));
        mock.problems.raise(ProblemCode.LOCAL_STATE.advice("quartz", "Local.", "Share it."));

        assertJson(get("/problems"), """
                {"severity": "error", "errors": 1, "warnings": 0, "total": 1,
                 "problems": [{"code": "partitions_without_owner", "severity": "error", "section": "shards", "name": "orders",
                               "cause": "Unserved.", "action": "Serve it."}],
                 "advice": [{"code": "local_state", "severity": "advice", "section": "problems", "name": "quartz",
                             "cause": "Local.", "action": "Share it."}],
                 "acknowledged": [{"code": "job_failing", "severity": "error", "section": "schedules", "name": "known",
                                   "cause": "Fails.", "action": "Mend it."}]}""");
    }

    private static void assertFailure(HttpResponse<String> response, int status, String error) {
        assertThat(response.statusCode()).as(response.body()).isEqualTo(status);
        assertThat(response.body())
                .startsWith("{\"error\":\"" + error + "\",\"reason\":\"")
                .doesNotContain("\tat ", "trace");
    }

    private static void assertJson(HttpResponse<String> response, String expected) {
        assertThat(response.statusCode()).as(response.body()).isEqualTo(200);
        try {
            JSONAssert.assertEquals(expected, response.body(), true);
        } catch (JSONException e) {
            throw new AssertionError("not JSON: " + response.body(), e);
        }
    }
}
