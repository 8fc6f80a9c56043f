package io.barrel.p2p.benchmarks.others;

import io.barrel.p2p.benchmarks.Pair;
import io.barrel.p2p.benchmarks.Side;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Arrays;
import java.util.stream.Collectors;

/** Calls the other process. A request is a workload's number and duration in ms; the answer has its figures. */
record CallerRole(Side side) implements Worker.Role {

    static final String KIND = "caller";

    /** A request that is answered as soon as the caller is connected. */
    static final String READY = "ready";

    static CallerRole start(Contender contender, Path directory, String contact) throws Exception {
        return new CallerRole(contender.calls().call(directory, contact));
    }

    static String request(int workload, Duration time) {
        return workload + " " + time.toMillis();
    }

    @Override
    public String answer(String request) throws InterruptedException {
        if (request.equals(READY)) {
            return READY;
        }
        String[] words = request.split(" ", -1);
        double[] figures =
                Pair.MESSAGES.get(Integer.parseInt(words[0])).run(side, Duration.ofMillis(Long.parseLong(words[1])));
        return Arrays.stream(figures).mapToObj(Double::toString).collect(Collectors.joining(" "));
    }
}
