package io.barrel.p2p.internal.io.storage;

import io.barrel.p2p.internal.base.problem.Problem;
import io.barrel.p2p.internal.protocol.replica.DurableState;
import io.barrel.p2p.internal.protocol.replica.StateGateway;
import io.barrel.p2p.internal.protocol.replica.SyncView;
import io.barrel.p2p.internal.state.map.MapsReplica;
import io.barrel.p2p.internal.state.schedule.ScheduleReplica;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.function.ToLongFunction;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The combined synchronization status of the replicated states that are kept on disk. Any thread. */
public record DurableStates(SyncView maps, SyncView reminders) {

    /** The names of the states. */
    public static final List<String> NAMES = List.of(MapsReplica.NAME, ScheduleReplica.NAME);

    /** The status of the durable states of a node. */
    public static DurableStates of(StateGateway node) {
        return new DurableStates(
                node.state(MapsReplica.NAME, DurableState.class).sync(),
                node.state(ScheduleReplica.NAME, DurableState.class).sync());
    }

    /** What the log calls the content of a replicated state. */
    public static String noun(String stateName) {
        return stateName.equals(MapsReplica.NAME) ? "maps" : "reminders and jobs";
    }

    /** The names of the states that have been complete, and so may be written to a shared store as a whole. */
    public List<String> completeNames() {
        return NAMES.stream()
                .filter(name -> {
                    SyncView view = name.equals(MapsReplica.NAME) ? maps : reminders;
                    return view.hasBeenSynchronized() && view.phase() != SyncView.Phase.FULL;
                })
                .toList();
    }

    /** The phase of the state that is behind. */
    public SyncView.Phase phase() {
        return maps.phase().compareTo(reminders.phase()) < 0 ? maps.phase() : reminders.phase();
    }

    /** How much the states hold, as a part of a sentence, such as {@code 2 map entries and 1 removal}. */
    public String counts() {
        int tasks = reminders.entries() - reminders.tombstones();
        String list = Stream.of(
                        Problem.count(maps.entries() - maps.tombstones(), "map entry"),
                        tasks + (tasks == 1 ? " reminder or job" : " reminders or jobs"),
                        Problem.count(sum(SyncView::tombstones), "removal"))
                .filter(part -> !part.startsWith("0 "))
                .collect(Collectors.joining(", "));
        return list.isEmpty() ? "no entries" : list.replaceFirst(", (?!.*,)", " and ");
    }

    /** Whether a condition holds for both states. */
    public boolean all(Predicate<SyncView> condition) {
        return condition.test(maps) && condition.test(reminders);
    }

    /** The sum of a number over both states. */
    public long sum(ToLongFunction<SyncView> number) {
        return number.applyAsLong(maps) + number.applyAsLong(reminders);
    }

    /** Says which dropped tombstones a member may have missed; empty if there are none. */
    public Optional<String> missedRemovals() {
        return NAMES.stream()
                .flatMap(name -> (name.equals(MapsReplica.NAME) ? maps : reminders)
                        .droppedEarly().stream()
                                .filter(dropped -> dropped.missedBy() != null)
                                .map(dropped -> dropped.describe(noun(name))))
                .reduce((first, second) -> first + " " + second);
    }

    /** Why this node cannot be synchronized while a state is full, and what to do. */
    public String tooLarge() {
        return "This node cannot hold the maps and reminders of its cluster: "
                + maps.memory().exhaustedMessage()
                + ". It stays unsynchronized, runs no jobs or reminders, and accepts no hand-over, until it is"
                + " restarted with more memory or entries are removed";
    }
}
