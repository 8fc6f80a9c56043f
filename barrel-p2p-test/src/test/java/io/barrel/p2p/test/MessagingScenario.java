package io.barrel.p2p.test;

import io.barrel.p2p.internal.protocol.rpc.OutboundCall;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.SplittableRandom;

/** A scenario of full nodes whose applications also send messages to each other. */
final class MessagingScenario extends FullStackScenario {

    private static final List<String> ADDRESSES = List.of("desk", "till", SimMessages.UNHANDLED);
    private static final long TIMEOUT = 20_000;

    private final MessageInvariants messages = new MessageInvariants();
    private int sent;

    MessagingScenario(long seed) {
        super(seed);
        cluster().protocols().listen(messages);
    }

    @Override
    void step() {
        SplittableRandom random = random();
        if (random.nextInt(3) == 0) {
            super.step();
        } else {
            int from = random.nextInt(size());
            int to = random.nextInt(size());
            int which = random.nextInt(ADDRESSES.size());
            int count = 1 + random.nextInt(4);
            boolean request = random.nextBoolean();
            addToTrace(request ? 60 + which : 70 + which, from, to);
            for (int i = 0; i < count && cluster().isUp(from); i++) {
                send(from, to, ADDRESSES.get(which), request);
            }
        }
        for (int index = 0; index < size(); index++) {
            if (!cluster().isUp(index)) {
                messages.ended(index);
            }
        }
    }

    private String send(int from, int to, String address, boolean request) {
        String text = "life " + cluster().protocols().incarnation(from) + " of n" + from + " number " + ++sent;
        ByteBuffer payload = ByteBuffer.wrap(text.getBytes(StandardCharsets.UTF_8));
        OutboundCall call = new OutboundCall(name(to), address, payload, Map.of(), request, TIMEOUT, null);
        messages.sent(from, call, text);
        cluster().protocols().send(from, call);
        return text;
    }

    @Override
    List<String> faults() {
        List<String> faults = new ArrayList<>(super.faults());
        if (faults.isEmpty()) {
            requestAllToAll(faults);
        }
        faults.addAll(messages.violations());
        return faults;
    }

    private void requestAllToAll(List<String> faults) {
        List<Integer> present = present();
        List<String> questions = new ArrayList<>();
        present.forEach(from -> present.forEach(to -> questions.add(send(from, to, "desk", true))));
        cluster().settle(Duration.ofMillis(2 * TIMEOUT));
        questions.stream()
                .filter(question -> !messages.isAnswered(question))
                .forEach(question -> faults.add("no answer to " + question));
    }

    /** What became of the messages. */
    String summary() {
        return messages.summary();
    }
}
