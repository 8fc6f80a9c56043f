package io.barrel.p2p.internal.io.quic;

import static io.barrel.p2p.internal.io.quic.LoadAttackFixture.eventually;

import io.barrel.p2p.wire.AuthFailure;
import io.netty.incubator.codec.quic.QuicChannel;
import io.netty.incubator.codec.quic.QuicStreamType;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Handshakes that stop, or drip, at each of their steps: one budget ends them all, and nobody else waits for it. */
@Tag("long")
@SuppressWarnings("FutureReturnValueIgnored")
class SlowAttackTests {

    /** HELLO, CHALLENGE, RESPONSE, OK, COOKIE, PROOF, SESSION. */
    private static final int MESSAGES = 7;

    /** Too slow for the shortest messages, OK and COOKIE, to end within the budget if each byte takes so long. */
    private static final long DRIP_MILLIS = 900;

    private static final Duration BUDGET = Duration.ofSeconds(3);

    @AutoClose
    private static LoadAttackFixture fixture;

    private final List<RawConnection> slow = new ArrayList<>();

    @BeforeAll
    static void begin(@TempDir Path base) {
        fixture = new LoadAttackFixture(base, BUDGET);
    }

    @Test
    void handshakesThatStopBeforeEachOfTheirMessagesEndWithTheBudget() {
        slow.add(fixture.dial());
        write(new byte[] {15, 'b', 'a'});
        for (int messages = 0; messages <= MESSAGES; messages++) {
            int max = messages;
            runHandshake((connection, number, message) -> {
                if (number < max) {
                    connection.send(message);
                }
            });
        }
        assertCutByTheBudget();
    }

    @Test
    void handshakesThatStopInEachOfTheirMessagesEndWithTheBudget() {
        for (int broken = 0; broken < MESSAGES; broken++) {
            int at = broken;
            runHandshake((connection, number, message) -> {
                if (number < at) {
                    connection.send(message);
                } else if (number == at) {
                    connection.send(ByteBuffer.allocate(message.length / 2)
                            .put(message, 0, message.length / 2)
                            .array());
                }
            });
        }
        assertCutByTheBudget();
    }

    @Test
    void handshakesThatDripFromEachOfTheirMessagesOnEndWithTheBudget() {
        for (int first = 0; first < MESSAGES; first++) {
            int from = first;
            Drip drip = new Drip();
            runHandshake((connection, number, message) -> {
                if (number < from) {
                    connection.send(message);
                } else {
                    drip.add(connection, message);
                }
            });
        }
        assertCutByTheBudget();
    }

    /** What becomes of each message of a genuine handshake. */
    private interface Transcript {
        void send(RawConnection connection, int number, byte[] message);
    }

    private void runHandshake(Transcript transcript) {
        RawConnection connection = fixture.dial();
        slow.add(connection);
        new RawHandshake(
                connection,
                fixture.stranger(),
                System::currentTimeMillis,
                // The control stream stays closed: a server that sent its SESSION waits for it.
                5,
                new Consumer<>() {
                    private int number;

                    @Override
                    public void accept(byte[] messages) {
                        ByteBuffer in = ByteBuffer.wrap(messages);
                        while (in.hasRemaining()) {
                            byte[] message = new byte[Short.BYTES + in.getShort(in.position())];
                            in.get(message);
                            transcript.send(connection, number++, message);
                        }
                    }
                });
        // A peer that sends nothing has at least sent the tag of its stream.
        connection.send(new byte[0]);
    }

    private void write(byte[] bytes) {
        RawConnection connection = fixture.dial();
        RawConnection.write(connection.open(QuicStreamType.UNIDIRECTIONAL, ""), bytes);
        slow.add(connection);
    }

    /** Sends one byte at a time. */
    private static final class Drip {

        private final List<Byte> bytes = new ArrayList<>();
        private boolean dripping;

        void add(RawConnection connection, byte[] message) {
            for (byte each : message) {
                bytes.add(each);
            }
            if (!dripping) {
                dripping = true;
                connection.whenUp(channel -> next(connection, channel));
            }
        }

        private void next(RawConnection connection, QuicChannel channel) {
            if (!bytes.isEmpty() && !connection.isClosed()) {
                connection.send(new byte[] {bytes.remove(0)});
                channel.eventLoop().schedule(() -> next(connection, channel), DRIP_MILLIS, TimeUnit.MILLISECONDS);
            }
        }
    }

    /** Each is counted as timed out; those that came as far as SESSION may have left a pin of their own names. */
    private void assertCutByTheBudget() {
        fixture.awaitRefusals(AuthFailure.HANDSHAKE_TIMEOUT, slow.size());
        eventually().until(() -> slow.stream().allMatch(RawConnection::isClosed));
        fixture.assertUnharmed(fixture.pinsOfStrangers());
    }
}
