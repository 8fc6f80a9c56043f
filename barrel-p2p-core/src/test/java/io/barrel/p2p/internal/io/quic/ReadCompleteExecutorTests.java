package io.barrel.p2p.internal.io.quic;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalStateException;

import io.barrel.p2p.internal.io.link.ManualLoop;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

class ReadCompleteExecutorTests {

    private final ManualLoop loop = new ManualLoop();
    private final List<String> run = new ArrayList<>();
    private final ReadCompleteExecutor afterRead = new ReadCompleteExecutor(loop, () -> run.add("ack"));

    @Test
    void tasksOfARead() {
        afterRead.begin(100);
        afterRead.execute(() -> {
            run.add("first");
            afterRead.execute(() -> run.add("third"));
        });
        afterRead.begin(100);
        afterRead.execute(() -> run.add("second"));
        assertThat(run).isEmpty();
        afterRead.end();
        assertThat(run).containsExactly("first", "second", "third", "ack");
        assertThat(loop.isIdle()).isTrue();
    }

    @Test
    void taskWhileNothingIsRead() {
        afterRead.begin(100);
        afterRead.end();
        afterRead.execute(() -> run.add("later"));
        assertThat(run).containsExactly("ack");
        loop.advance(0);
        assertThat(run).containsExactly("ack", "later");
    }

    @Test
    void thoseBehindATaskThatFails() {
        afterRead.begin(100);
        afterRead.execute(() -> {
            throw new IllegalStateException("of the test");
        });
        afterRead.execute(() -> run.add("next"));
        assertThatIllegalStateException().isThrownBy(afterRead::end);
        loop.advance(0);
        assertThat(run).containsExactly("ack", "next");
    }

    private void readFrames(int bytes) {
        afterRead.begin(bytes);
        afterRead.onFrames();
        afterRead.end();
    }

    private void delayAnAck() {
        readFrames(100);
        run.clear();
        readFrames(100);
        assertThat(run).isEmpty();
    }

    @Test
    void rareFramesAreAcknowledgedAtOnce() {
        readFrames(100);
        loop.advance(ReadCompleteExecutor.ACK_DELAY_MILLIS);
        readFrames(100);
        assertThat(run).containsExactly("ack", "ack");
        assertThat(loop.isIdle()).isTrue();
    }

    @Test
    void replyCarriesTheDelayedAck() {
        delayAnAck();
        afterRead.execute(() -> run.add("reply"));
        loop.advance(0);
        assertThat(run).containsExactly("reply", "ack");
        assertThat(loop.isIdle()).isTrue();
    }

    @Test
    void furtherFramesDoNotProlongTheDelay() {
        delayAnAck();
        loop.advance(1);
        readFrames(100);
        loop.advance(ReadCompleteExecutor.ACK_DELAY_MILLIS - 2);
        assertThat(run).isEmpty();
        loop.advance(1);
        assertThat(run).containsExactly("ack");
    }

    @Test
    void lateFrameSavesTheTimer() {
        delayAnAck();
        loop.advance(10);
        readFrames(100);
        assertThat(run).containsExactly("ack");
        assertThat(loop.isIdle()).isTrue();
    }

    @Test
    void keepAliveEndsTheDelay() {
        delayAnAck();
        afterRead.begin(40);
        afterRead.end();
        assertThat(run).containsExactly("ack");
    }

    @Test
    void bytesOfAFullPacketEndTheDelay() {
        delayAnAck();
        readFrames(ReadCompleteExecutor.FULL_PACKET_BYTES - 100);
        assertThat(run).containsExactly("ack");
    }

    @Test
    void writeDuringAReadEndsTheDelayAfterIt() {
        delayAnAck();
        afterRead.begin(100);
        afterRead.onFrames();
        afterRead.flush();
        assertThat(run).isEmpty();
        afterRead.end();
        assertThat(run).containsExactly("ack");
    }

    /** The packets that it reads open its congestion window. */
    @Test
    void bulkSenderDelaysNothing() {
        afterRead.onSent(PathMtu.UNPROBED);
        readFrames(100);
        readFrames(100);
        assertThat(run).containsExactly("ack", "ack");
        loop.advance(ReadCompleteExecutor.BULK_MILLIS);
        delayAnAck();
    }
}
