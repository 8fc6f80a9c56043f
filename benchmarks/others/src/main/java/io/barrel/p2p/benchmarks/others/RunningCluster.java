package io.barrel.p2p.benchmarks.others;

import java.io.IOException;
import java.net.InetSocketAddress;
import java.util.Arrays;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.stream.IntStream;

/** The processes of one cluster, each in the {@link MemberRole}, by their numbers from 0. */
final class RunningCluster {

    private final Variant<Contender> variant;
    private final Children children;
    private final List<InetSocketAddress> contacts;
    private final Map<Integer, Child> members = new TreeMap<>();
    private int newcomers;

    /** None runs yet. */
    RunningCluster(Variant<Contender> variant, Children children, int size) {
        this.variant = variant;
        this.children = children;
        this.contacts = IntStream.range(0, size).mapToObj(Network::address).toList();
    }

    /** Starts the members one by one: JGroups members that start together on busy cores may not form one cluster. */
    void form() throws IOException {
        start(0, contacts.subList(0, 1)).ask("members 1");
        for (int number = 1; number < contacts.size(); number++) {
            start(number);
            awaitAll();
        }
    }

    /** Starts a member, with the data that it had before, if any. */
    Child start(int number) throws IOException {
        return start(number, contacts);
    }

    private Child start(int number, List<InetSocketAddress> known) throws IOException {
        Child child = launch(number, Network.address(number), known);
        members.put(number, child);
        return child;
    }

    /** Starts a further process on the spare host, with a new port and so without data. The caller closes it. */
    Child startNewcomer() throws IOException {
        InetSocketAddress spare = Network.address(contacts.size());
        return launch(
                contacts.size(), new InetSocketAddress(spare.getAddress(), spare.getPort() + newcomers++), contacts);
    }

    private Child launch(int host, InetSocketAddress address, List<InetSocketAddress> known) throws IOException {
        return children.start(
                Network.on(host, children.worker(variant, MemberRole.KIND, Place.arguments(address, known))));
    }

    /** Waits until each knows and trusts all. */
    void awaitAll() {
        ask("members " + size());
    }

    /** Gives up a member, whose process still runs. */
    Child remove(int number) {
        return Objects.requireNonNull(members.remove(number));
    }

    Clusters system() {
        return variant.system().clusters();
    }

    int size() {
        return members.size();
    }

    static int port(int number) {
        return Network.address(number).getPort();
    }

    Child member(int number) {
        return Objects.requireNonNull(members.get(number));
    }

    Collection<Child> members() {
        return members.values();
    }

    /** Asks all at once. */
    List<long[]> ask(String request) {
        tell(request);
        return hear();
    }

    void tell(String request) {
        members().forEach(member -> member.tell(request));
    }

    /** The numbers in the answer of each member. */
    List<long[]> hear() {
        return members().stream().map(member -> numbers(member.hear())).toList();
    }

    static long[] numbers(String answer) {
        return Arrays.stream(answer.split(" ", -1))
                .filter(word -> !word.isEmpty())
                .mapToLong(Long::parseLong)
                .toArray();
    }

    /** The latest of the times that stand in that place of the answers. */
    static long last(List<long[]> answers, int place) {
        return answers.stream().mapToLong(answer -> answer[place]).max().orElseThrow();
    }
}
