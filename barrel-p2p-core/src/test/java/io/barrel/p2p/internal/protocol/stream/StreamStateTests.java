package io.barrel.p2p.internal.protocol.stream;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;
import static org.assertj.core.api.Assertions.assertThatIllegalStateException;

import io.barrel.p2p.stream.StreamFailure;
import io.barrel.p2p.wire.MalformedInputException;
import java.nio.ByteBuffer;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag("long")
class StreamStateTests {

    private final StreamPair pair = new StreamPair();
    private final StreamPair.End a = pair.opener;
    private final StreamPair.End b = pair.acceptor;

    @Test
    void eachDirectionEndsByItself() {
        a.write(10);
        a.state.finish();
        pair.deliver();
        b.read();
        b.read();
        pair.deliver();

        assertThat(b.ended).isTrue();
        assertThat(a.state.isRead()).isTrue();
        assertThat(a.state.isComplete()).isFalse();

        b.write(20);
        b.state.finish();
        pair.deliver();
        a.read();
        a.read();
        pair.deliver();

        assertThat(a.read).isEqualTo(20);
        assertThat(a.state.isComplete()).isTrue();
        assertThat(b.state.isComplete()).isTrue();
        assertThat(a.state.end()).isNull();
    }

    @Test
    void writerWaitsForTheReader() {
        while (a.state.isWritable()) {
            a.write(10_000);
            pair.deliver();
        }

        assertThat(b.state.arrived()).isLessThanOrEqualTo(StreamState.INITIAL_WINDOW);
        assertThat(a.written).isLessThan(StreamState.INITIAL_WINDOW + StreamSendBuffer.INITIAL_CAPACITY + 10_000);
        assertThat(a.state.confirmed()).isZero();

        b.read();
        pair.deliver();

        assertThat(a.state.isWritable()).isTrue();
        assertThat(a.state.confirmed()).isEqualTo(b.read).isPositive();
    }

    @Test
    void singleBytesTakeNoMoreMemoryThanLargeWrites() {
        while (a.state.isWritable()) {
            a.write(1);
        }

        assertThat(a.written).isGreaterThan(StreamSendBuffer.INITIAL_CAPACITY / 2);
    }

    @Test
    void windowGrowsWhileTheReaderWaitsForTheWriter() {
        int max = 0;
        for (int i = 0; i < 200; i++) {
            while (a.state.isWritable()) {
                a.write(64 << 10);
            }
            max = Math.max(max, a.send(Integer.MAX_VALUE));
            pair.now += 20_000;
            a.passTo(b, Integer.MAX_VALUE);
            while (b.state.isReadable()) {
                b.read();
            }
            b.send(0);
            b.passTo(a, Integer.MAX_VALUE);
        }

        assertThat(max).isBetween(StreamReceiveBuffer.MAX_WINDOW / 2, StreamReceiveBuffer.MAX_WINDOW + (64 << 10));
    }

    @Test
    void resetCarriesItsCode() {
        a.write(10);
        a.state.fail(StreamFailure.RESET, 42);
        pair.deliver();

        assertThat(b.state.end()).isEqualTo(new StreamAbort(StreamFailure.RESET, 42, true));
        assertThat(a.state.end()).isEqualTo(new StreamAbort(StreamFailure.RESET, 42, false));
    }

    @Test
    void closedStreamDeliversWhatWasWritten() {
        a.write(1_000);
        a.state.finish();
        a.state.close();
        pair.deliver();
        b.read();
        b.read();
        b.state.close();
        pair.deliver();

        assertThat(b.read).isEqualTo(1_000);
        assertThat(a.state.isComplete()).isTrue();
        assertThat(b.state.isComplete()).isTrue();
    }

    @Test
    void streamIsCompleteIfBothCloseItWithoutReadingTheEnd() {
        a.write(10);
        a.state.finish();
        pair.deliver();
        b.read();
        b.write(10);
        b.state.finish();
        b.state.close();
        pair.deliver();
        assertThat(a.state.isRead()).isTrue();

        a.read();
        a.state.close();
        pair.deliver();

        assertThat(a.state.end()).isNull();
        assertThat(a.state.isComplete()).isTrue();
        assertThat(b.state.isComplete()).isTrue();
    }

    @Test
    void unreadDataAfterTheCloseResetsTheStream() {
        a.write(10);
        b.write(10);
        a.state.finish();
        a.state.close();
        pair.deliver();
        assertThat(b.state.end()).isNull();

        b.read();
        b.read();
        pair.deliver();

        assertThat(b.state.end()).isEqualTo(new StreamAbort(StreamFailure.RESET, 0, true));
    }

    @Test
    void streamEndsSoonIfBothCloseItAndLeaveSomethingUnread() {
        for (StreamPair.End end : List.of(a, b)) {
            end.write(10);
            end.state.finish();
            end.state.close();
        }
        pair.deliver();
        pair.now = StreamState.LINGER_MICROS - 1;
        a.state.tick(pair.now);
        assertThat(a.state.end()).isNull();

        pair.now++;
        a.state.tick(pair.now);
        pair.deliver();

        assertThat(a.state.end()).isEqualTo(new StreamAbort(StreamFailure.RESET, 0, false));
        assertThat(b.state.end()).isEqualTo(new StreamAbort(StreamFailure.RESET, 0, true));
    }

    @Test
    void truncatedStreamIsNotMistakenForComplete() {
        a.write(10);
        a.state.close();
        pair.deliver();

        assertThat(b.state.end()).isEqualTo(new StreamAbort(StreamFailure.RESET, 0, true));
    }

    @Test
    void readOnlyEndNeedNotFinish() {
        b.write(10);
        b.state.finish();
        pair.deliver();
        a.read();
        a.read();
        a.state.close();
        pair.deliver();
        b.read();
        pair.deliver();

        assertThat(b.ended).isTrue();
        assertThat(a.state.isComplete()).isTrue();
        assertThat(b.state.isComplete()).isTrue();
    }

    @Test
    void idleStreamEndsAtBothEnds() {
        a.write(1);
        pair.now += StreamPair.IDLE - 1;
        a.state.tick(pair.now);
        assertThat(a.state.end()).isNull();

        pair.now++;
        a.state.tick(pair.now);
        pair.deliver();

        assertThat(a.state.end()).isEqualTo(new StreamAbort(StreamFailure.IDLE, 0, false));
        assertThat(b.state.end()).isEqualTo(new StreamAbort(StreamFailure.IDLE, 0, true));
    }

    @Test
    void streamEndsAfterItsLifetime() {
        for (pair.now = 0; pair.now < StreamPair.INCARNATION; pair.now += StreamPair.IDLE / 2) {
            a.write(1);
            a.state.tick(pair.now);
            assertThat(a.state.end()).isNull();
        }
        a.state.tick(pair.now);

        assertThat(a.state.end()).isEqualTo(new StreamAbort(StreamFailure.EXPIRED, 0, false));
    }

    @Test
    void quietStreamSendsKeepAlives() {
        a.state.tick(StreamState.KEEP_ALIVE_MICROS - 1);
        assertThat(a.state.nextControlFrame(0)).isNull();

        a.state.tick(StreamState.KEEP_ALIVE_MICROS);
        assertThat(a.state.nextControlFrame(StreamState.KEEP_ALIVE_MICROS)).isNotNull();
        assertThat(a.state.nextControlFrame(StreamState.KEEP_ALIVE_MICROS)).isNull();
    }

    @Test
    void acknowledgedDataIsNotRetransmittedOverTheNextLink() {
        a.write(100_000);
        int before = a.send(Integer.MAX_VALUE);
        a.passTo(b, 1);
        pair.relink();
        assertThat(a.state.nextDataFrame()).isNull();

        b.send(0);
        b.passTo(a, 1);

        assertThat(a.send(Integer.MAX_VALUE)).isPositive().isLessThan(before / 2);
    }

    @Test
    void nothingIsWrittenAfterTheEnd() {
        a.state.finish();

        assertThatIllegalStateException().isThrownBy(() -> a.write(1)).withMessageContaining("after the end");
    }

    @Test
    void bytesThatNoCorrectNodeSendsAreRefused() {
        refused(new StreamFrame.Data(7, true, 1, ByteBuffer.allocate(1), false, false));
        refused(new StreamFrame.Data(7, true, 0, ByteBuffer.allocate(StreamState.INITIAL_WINDOW + 1), false, false));
        refused(new StreamFrame.Window(7, true, 1, 0, 0));
        b.state.onFrame(new StreamFrame.Data(7, true, 0, ByteBuffer.allocate(1), true, false), 0);
        refused(new StreamFrame.Data(7, true, 1, ByteBuffer.allocate(1), false, false));
    }

    private void refused(StreamFrame frame) {
        assertThatExceptionOfType(MalformedInputException.class).isThrownBy(() -> b.state.onFrame(frame, 0));
    }
}
