package io.barrel.p2p.internal.protocol.replica;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

class ReviewQueueTests {

    private final ReviewQueue queue = new ReviewQueue(name -> name.equals("urgent") ? 0 : ReviewQueue.BATCH / 2);

    private List<String> drain() {
        List<String> names = new ArrayList<>();
        for (String name = queue.poll(); name != null; name = queue.poll()) {
            names.add(name);
        }
        return names;
    }

    @Test
    void eachWakeUpReviewsOneBatch() {
        List.of("a", "b", "a", "c", "d", "e").forEach(queue::addInBulk);
        assertThat(drain()).containsExactly("a", "b");
        assertThat(queue.nextBatchAt(100)).isEqualTo(101);

        queue.onInput(new StateInput.WakeUp());
        assertThat(drain()).containsExactly("c", "d");
        queue.onInput(new StateInput.WakeUp());
        assertThat(drain()).containsExactly("e");
        assertThat(queue.nextBatchAt(100)).isEqualTo(Long.MAX_VALUE);
    }

    @Test
    void otherInputsReviewOnlyWhatTheyNameOrWhatMustNotWait() {
        List.of("a", "b", "c", "d").forEach(queue::addInBulk);
        drain();

        queue.onInput(new StateInput.Leaving());
        queue.add("d");
        List.of("e", "urgent").forEach(queue::addInBulk);
        assertThat(drain()).containsExactly("d", "urgent");

        queue.onInput(new StateInput.WakeUp());
        assertThat(drain()).containsExactly("c", "e");
    }
}
