package io.barrel.p2p.internal.io.quic;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalStateException;

import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

class ReadCompleteExecutorTests {

    private final List<Runnable> onLoop = new ArrayList<>();
    private final ReadCompleteExecutor afterRead = new ReadCompleteExecutor(onLoop::add);
    private final List<String> run = new ArrayList<>();

    @Test
    void tasksOfARead() {
        afterRead.begin();
        afterRead.execute(() -> {
            run.add("first");
            afterRead.execute(() -> run.add("third"));
        });
        afterRead.begin();
        afterRead.execute(() -> run.add("second"));
        assertThat(run).isEmpty();
        afterRead.end();
        assertThat(run).containsExactly("first", "second", "third");
        assertThat(onLoop).isEmpty();
    }

    @Test
    void taskWhileNothingIsRead() {
        afterRead.begin();
        afterRead.end();
        afterRead.execute(() -> run.add("later"));
        assertThat(run).isEmpty();
        onLoop.forEach(Runnable::run);
        assertThat(run).containsExactly("later");
    }

    @Test
    void thoseBehindATaskThatFails() {
        afterRead.begin();
        afterRead.execute(() -> {
            throw new IllegalStateException("of the test");
        });
        afterRead.execute(() -> run.add("next"));
        assertThatIllegalStateException().isThrownBy(afterRead::end);
        onLoop.forEach(Runnable::run);
        assertThat(run).containsExactly("next");
    }

    @Test
    void onlyTheAcknowledgementOfOneSmallMessageMayWait() {
        afterRead.begin();
        assertThat(afterRead.mayDelayAck()).as("no data").isFalse();
        afterRead.onData(PathMtu.UNPROBED);
        assertThat(afterRead.mayDelayAck()).isTrue();
        afterRead.onData(1);
        assertThat(afterRead.mayDelayAck()).as("large").isFalse();
        afterRead.end();

        afterRead.begin();
        afterRead.onData(1);
        assertThat(afterRead.mayDelayAck()).isTrue();
        afterRead.begin();
        assertThat(afterRead.mayDelayAck()).as("two packets").isFalse();
        afterRead.end();

        afterRead.begin();
        afterRead.onData(1);
        afterRead.execute(() -> {});
        assertThat(afterRead.mayDelayAck()).as("something to send").isFalse();
    }
}
