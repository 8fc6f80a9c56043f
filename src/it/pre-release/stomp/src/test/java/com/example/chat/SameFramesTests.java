package com.example.chat;

import static com.example.chat.Room.Tab.ADA_1;
import static com.example.chat.Room.Tab.ADA_2;
import static com.example.chat.Room.Tab.ADA_3;
import static com.example.chat.Room.Tab.BEN;
import static com.example.chat.Room.Tab.GUEST;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.example.chat.Client.Transport;
import com.example.chat.Room.Tab;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.Parameter;
import org.junit.jupiter.params.ParameterizedClass;
import org.junit.jupiter.params.provider.EnumSource;

/** Each script runs on one instance without the library and on three bridged ones. */
@ParameterizedClass
@EnumSource(Transport.class)
class SameFramesTests {

    private static final Tab[] EVERYBODY = Tab.values();

    @AutoClose
    private static final Cluster plain = new Cluster();

    @AutoClose
    private static final Cluster bridged = new Cluster();

    @Parameter
    Transport transport;

    @BeforeAll
    static void start() throws IOException {
        plain.start("plain", 1, "-Dbarrel.p2p.enabled=false");
        bridged.start("bridged", 3);
    }

    @Test
    void serverSendReachesEverybodyWithItsHeaders() throws Exception {
        Frame frame = expect(room -> room.cluster.get(0).post("/urgent", "fire"), "fire", EVERYBODY);

        assertThat(frame.command()).isEqualTo("MESSAGE");
        assertThat(frame.headers())
                .containsExactly(
                        "content-length:4",
                        "content-type:text/plain;charset=UTF-8",
                        "destination:/topic/room",
                        "priority:9",
                        "subscription:/topic/room");
    }

    @Test
    void clientSendToATopicReachesEverybodyWithItsHeaders() throws Exception {
        String[] headers = {"content-type:text/markdown", "tag:z", "tag:ä", "time:12\\c30"};

        Frame frame = expect(room -> room.client(BEN).send("/topic/room", "grüß 🌍", headers), "grüß 🌍", EVERYBODY);

        assertThat(frame.headers()).containsSubsequence(headers);
    }

    @Test
    void sendToReachesEverybody() throws Exception {
        expect(room -> room.client(ADA_1).send("/app/say", "hi"), "ada: hi", EVERYBODY);
    }

    @Test
    void sendToUserReachesAllTabs() throws Exception {
        Frame frame = expect(
                room -> room.client(ADA_1).send("/app/all-tabs", "hi"), "{\"note\":\"hi\"}", ADA_1, ADA_2, ADA_3);

        assertThat(frame.headers()).contains("content-type:application/json", "destination:/user/queue/inbox");
    }

    @Test
    void sendToUserWithoutBroadcastReachesOneTab() throws Exception {
        expect(room -> room.client(ADA_2).send("/app/this-tab", "hi"), "hi", ADA_2);
    }

    @Test
    void serverReachesAUserElsewhere() throws Exception {
        expect(room -> room.client(ADA_1).send("/app/whisper/" + BEN.user, "hi"), "ada whispers: hi", BEN);
    }

    @Test
    void serverReachesOneSessionElsewhereAndNotTheUsersTabHere() throws Exception {
        expect(room -> room.cluster.get(0).post("/tell?user=ada&session=" + room.session(ADA_2), "hi"), "hi", ADA_2);
    }

    @Test
    void anonymousSessionGetsItsReply() throws Exception {
        expect(room -> room.client(GUEST).send("/app/all-tabs", "hi"), "{\"note\":\"hi\"}", GUEST);
    }

    @Test
    void serverReachesAnAnonymousSessionElsewhere() throws Exception {
        expect(
                room -> room.cluster.get(0).post("/tell?user=%1$s&session=%1$s".formatted(room.session(GUEST)), "hi"),
                "hi",
                GUEST);
    }

    @Test
    void clientSendToAnotherUserReachesAllTabs() throws Exception {
        expect(room -> room.client(BEN).send("/user/ada/queue/inbox", "hi"), "hi", ADA_1, ADA_2, ADA_3);
    }

    @Test
    void clientSendToItsOwnUserReachesOneTab() throws Exception {
        expect(room -> room.client(ADA_2).send("/user/ada/queue/inbox", "hi"), "hi", ADA_2);
    }

    @Test
    void deniedSendReachesNobody() throws Exception {
        Script forgery = room -> {
            room.client(ADA_1).subscribe("/topic/news/sport");
            room.client(BEN).send("/topic/news/sport", "forged");
            await().until(() -> !room.client(BEN).isOpen());
        };

        assertThat(expect(forgery, "", BEN).command()).isEqualTo("ERROR");
    }

    @Test
    void subscribeMappingAnswersOnlyTheSubscriber() throws Exception {
        expect(room -> room.client(ADA_2).subscribe("/app/welcome"), "welcome, ada", ADA_2);
    }

    @Test
    void patternSubscriptionGetsWhatMatches() throws Exception {
        Script news = room -> {
            room.client(BEN).subscribe("/topic/news/*");
            room.cluster.get(0).publish("/topic/news/sport/chess", "mate");
            room.cluster.get(0).publish("/topic/news/sport", "goal");
        };

        assertThat(expect(news, "goal", BEN).headers())
                .contains("destination:/topic/news/sport", "subscription:/topic/news/*");
    }

    /** Spring sends an octet stream as a binary frame, which SockJS cannot carry. */
    @Test
    void binaryBodyIsUnchanged() throws Exception {
        boolean binary = transport == Transport.WEBSOCKET;
        String type = binary ? "application/octet-stream" : "application/x-protobuf";
        String bytes = binary ? "\0\1\200\377" : "\0\1\177";
        Script upload = room -> {
            try (Client sender = new Client(Transport.WEBSOCKET, room.cluster.get(0), null, frame -> {})) {
                sender.sendBinary("/topic/room", type, bytes);
            }
        };

        assertThat(expect(upload, bytes, EVERYBODY).binary()).isEqualTo(binary);
    }

    @Test
    void emptyBodyArrives() throws Exception {
        expect(room -> room.client(BEN).send("/topic/room", ""), "", EVERYBODY);
    }

    @Test
    void messagesOfOneInstanceKeepTheirOrder() throws Exception {
        List<String> numbers = IntStream.range(0, 300).mapToObj(String::valueOf).toList();

        expect(room -> room.cluster.get(0).publish("/topic/room", String.join("\n", numbers)), numbers, EVERYBODY);
    }

    @Test
    void tickerOfEveryInstanceArrivesOnceUnderALocalPrefix() throws Exception {
        Script tick = room -> {
            room.client(BEN).subscribe("/topic/ticker");
            room.cluster.instances.forEach(instance -> instance.publish("/topic/ticker", "tick"));
        };

        expect(tick, "tick", BEN);
    }

    @Test
    void userRegistryFollowsTheSessionsOfAllInstances() throws Exception {
        for (Cluster cluster : List.of(plain, bridged)) {
            try (Room room = new Room(cluster, transport)) {
                List<String> expected = new ArrayList<>();
                for (Tab tab : List.of(ADA_1, ADA_2, ADA_3, BEN)) {
                    Room.SUBSCRIPTIONS.forEach(to -> expected.add(tab.user + " " + room.session(tab) + " " + to));
                }
                awaitRegistry(cluster, expected);

                room.client(ADA_2).unsubscribe("/topic/room");
                expected.remove("ada " + room.session(ADA_2) + " /topic/room");
                awaitRegistry(cluster, expected);
            }
            awaitRegistry(cluster, List.of());
        }
    }

    private static void awaitRegistry(Cluster cluster, List<String> expected) {
        for (Instance instance : cluster.instances) {
            await().untilAsserted(() ->
                    assertThat(instance.get("/subscriptions").lines()).containsExactlyInAnyOrderElementsOf(expected));
        }
    }

    private Frame expect(Script script, String body, Tab... receivers) throws Exception {
        return expect(script, List.of(body), receivers).get(0);
    }

    /** Asserts that only the receivers get frames, with these bodies, and the same ones from both clusters. */
    private List<Frame> expect(Script script, List<String> bodies, Tab... receivers) throws Exception {
        List<Frame> reference = run(plain, script, bodies, receivers);
        assertThat(run(bridged, script, bodies, receivers)).isEqualTo(reference);
        return reference;
    }

    private List<Frame> run(Cluster cluster, Script script, List<String> bodies, Tab... receivers) throws Exception {
        try (Room room = new Room(cluster, transport)) {
            script.play(room);
            List<Frame> frames = new ArrayList<>();
            for (Tab tab : receivers) {
                for (String body : bodies) {
                    Frame frame = room.next(tab);
                    assertThat(frame.body()).as("%s of %s", frame, tab).isEqualTo(body);
                    frames.add(frame);
                }
            }
            room.assertNothingElseArrives();
            return frames;
        }
    }

    private interface Script {
        void play(Room room) throws Exception;
    }
}
