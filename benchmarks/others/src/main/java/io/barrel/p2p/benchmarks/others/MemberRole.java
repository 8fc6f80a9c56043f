package io.barrel.p2p.benchmarks.others;

import io.barrel.p2p.benchmarks.others.Clusters.Member;
import io.barrel.p2p.benchmarks.others.Clusters.SharedMap;
import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.locks.LockSupport;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/**
 * A member of a cluster. Times are those of {@link System#nanoTime}, which is the same clock in all processes of a
 * Linux machine. Requests and their answers:
 *
 * <pre>
 * members 10     when it knew and trusted so many members
 * settled 10     when it knew so many members, and moved no more data because of one that has left
 * publish 7      when it began to broadcast this number
 * listen         (nothing, once it listens to the map)
 * write 7        when it began to write this number to the map
 * heard 0 200    when it had each of these numbers, which it then forgets
 * collect        (nothing, after a collection of its heap)
 * campaign       (nothing, once it stands for leader and offers to run the job)
 * leader         the port of the leader, once there is one
 * job            when it began to run the job, or 0
 * lost 9 7001    when it trusted so few members, when it knew so few, and when it knew a leader with another port
 * open           (nothing, once it has opened the map)
 * fill 1000      (nothing, once it has written so many keys)
 * keys 1000      when it had so many keys
 * fetch 1000     as a new member: when it began to start, when it knew another member, and when it had so many keys
 * </pre>
 */
final class MemberRole implements Worker.Role {

    static final String KIND = "member";

    private static final int SIZE = 64;
    private static final int BATCH = 1_000;
    private static final long[] NOTHING = {};

    private final Map<Integer, Long> heard = new ConcurrentHashMap<>();
    private final long started = System.nanoTime();
    private final Member member;
    private @Nullable SharedMap map;
    private volatile long jobBegun;

    /** Starts the member. */
    MemberRole(Contender contender, Place place) throws Exception {
        member = contender.clusters().start(place, this::hear);
    }

    private void hear(ByteBuffer payload) {
        heard.putIfAbsent(payload.getInt(payload.position()), System.nanoTime());
    }

    @Override
    public String answer(String request) throws Exception {
        String[] words = request.split(" ", -1);
        int[] numbers = Arrays.stream(words).skip(1).mapToInt(Integer::parseInt).toArray();
        return Arrays.stream(answer(words[0], numbers)).mapToObj(Long::toString).collect(Collectors.joining(" "));
    }

    private long[] answer(String request, int[] numbers) throws Exception {
        return switch (request) {
            case "members" -> new long[] {Await.until(member::trusted, numbers[0])};
            case "settled" -> Await.each(() -> member.known() == numbers[0] && member.isSettled());
            case "publish" -> {
                long begun = System.nanoTime();
                member.broadcast(payload(numbers[0]));
                yield sent(numbers[0], begun);
            }
            case "write" -> {
                long begun = System.nanoTime();
                map().put(key(numbers[0] % Operations.KEYS), payload(numbers[0]));
                yield sent(numbers[0], begun);
            }
            case "heard" ->
                IntStream.range(numbers[0], numbers[1]).mapToLong(this::heardAt).toArray();
            case "leader" -> {
                Await.each(() -> member.leader() != 0);
                yield new long[] {member.leader()};
            }
            case "job" -> new long[] {jobBegun};
            case "lost" ->
                Await.each(
                        () -> member.trusted() <= numbers[0],
                        () -> member.known() <= numbers[0],
                        () -> isLedByAnother(numbers[1]));
            case "keys" -> new long[] {Await.until(map()::size, numbers[0])};
            case "fetch" -> {
                long joined = Await.each(() -> member.known() > 1)[0];
                map().fetch();
                yield new long[] {started, joined, Await.until(map()::size, numbers[0])};
            }
            default -> {
                act(request, numbers);
                yield NOTHING;
            }
        };
    }

    private void act(String request, int[] numbers) throws InterruptedException {
        switch (request) {
            case "listen" -> map().listen(value -> hear(ByteBuffer.wrap(value)));
            case "open" -> map();
            case "collect" -> System.gc();
            case "campaign" -> member.campaign(this::runJob);
            case "fill" -> fill(numbers[0]);
            default -> throw new IllegalArgumentException("not a request: " + request);
        }
    }

    /** Not every system tells a member what it has sent itself. */
    private long[] sent(int number, long begun) {
        heard.put(number, begun);
        return new long[] {begun};
    }

    private long heardAt(int number) {
        Await.each(() -> heard.containsKey(number));
        return Objects.requireNonNull(heard.remove(number));
    }

    private boolean isLedByAnother(int port) {
        int leader = member.leader();
        return leader != 0 && leader != port;
    }

    /** Lasts until the process is killed, so that the job's next tick plays no part. */
    private void runJob() {
        jobBegun = System.nanoTime();
        while (!Thread.currentThread().isInterrupted()) {
            LockSupport.park();
        }
        jobBegun = 0;
    }

    private void fill(int keys) throws InterruptedException {
        for (int first = 0; first < keys; first += BATCH) {
            map().putAll(IntStream.range(first, Math.min(keys, first + BATCH))
                    .boxed()
                    .collect(Collectors.toMap(MemberRole::key, MemberRole::payload)));
        }
    }

    private SharedMap map() {
        if (map == null) {
            map = member.map();
        }
        return map;
    }

    private static String key(int number) {
        return "key-" + number;
    }

    private static byte[] payload(int number) {
        return ByteBuffer.allocate(SIZE).putInt(number).array();
    }
}
