package io.barrel.p2p.benchmarks.others;

import java.math.BigDecimal;
import java.util.List;
import java.util.stream.Stream;

/** How much longer a packet takes from one host to another. */
record Delay(long micros) {

    static final Delay NONE = new Delay(0);

    /** Those of the system property {@code bench.delays}, which is in milliseconds. */
    static final List<Delay> CHOSEN = Stream.of(
                    System.getProperty("bench.delays", "0,0.5,1").split(",", -1))
            .map(millis -> new Delay(Math.round(1_000 * Double.parseDouble(millis))))
            .toList();

    String title() {
        return BigDecimal.valueOf(micros, 3).stripTrailingZeros().toPlainString() + " ms one way";
    }
}
