package io.barrel.p2p.spring.boot.schedule;

import static io.barrel.p2p.spring.boot.internal.endpoint.NodeCalls.absent;
import static io.barrel.p2p.spring.boot.internal.endpoint.NodeCalls.await;
import static io.barrel.p2p.spring.boot.internal.endpoint.NodeCalls.requireSynchronized;
import static io.barrel.p2p.spring.boot.internal.endpoint.NodeCalls.whileRunning;

import io.barrel.p2p.BarrelP2p;
import io.barrel.p2p.internal.base.text.LogSafeText;
import io.barrel.p2p.internal.client.schedule.RemindersClient;
import io.barrel.p2p.schedule.Cancelled;
import io.barrel.p2p.schedule.ReminderStatus;
import io.barrel.p2p.schedule.Reminders;
import io.barrel.p2p.spring.boot.internal.endpoint.EndpointContributor;
import io.barrel.p2p.spring.boot.internal.endpoint.EndpointOperations;
import io.barrel.p2p.spring.boot.internal.endpoint.NodeCalls;
import io.barrel.p2p.spring.boot.internal.endpoint.OperationAudit;
import io.barrel.p2p.spring.boot.internal.endpoint.OperationCall;
import io.barrel.p2p.spring.boot.internal.endpoint.P2pOperationException;
import io.barrel.p2p.spring.boot.internal.endpoint.Paging;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.CompletionStage;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.springframework.aot.hint.annotation.RegisterReflectionForBinding;
import org.springframework.boot.actuate.endpoint.OperationResponseBody;

/** Shows pending reminders, and lets an operator cancel them, fire them at once or interrupt their handlers. */
@RegisterReflectionForBinding({
    RemindersDescriptor.class,
    RemindersDescriptor.Content.class,
    RemindersDescriptor.Change.class,
    RemindersDescriptor.Changes.class
})
final class ReminderContributor implements EndpointContributor {

    /** How many changes wait for the disk together. More would compete with the application for the node's limit. */
    private static final int BATCH = 256;

    private final BarrelP2p node;
    private final Reminders reminders;
    private final OperationAudit audit;

    ReminderContributor(BarrelP2p node, Reminders reminders, OperationAudit audit) {
        this.node = node;
        this.reminders = reminders;
        this.audit = audit;
    }

    @Override
    public void contribute(EndpointOperations endpoint) {
        endpoint.line("reminders", () -> reminders.topics().size());
        endpoint.pagedSection("reminders", paging -> RemindersDescriptor.of(reminders, paging));
        endpoint.pagedEntries("reminders/{topic}", "reminder", "findReminders", this::topic, "reminder", "state");
        endpoint.operation("reminders/{topic}", "changeReminder", this::change, "reminder", "change");
        endpoint.jmxVariant("changeReminder", "changeReminders", "state", "search", "change");
    }

    private RemindersDescriptor.Content topic(OperationCall call) {
        String topic = call.entry();
        call.checkSearch("reminder");
        requireTopic(topic);
        String name = call.optionalKey("reminder");
        Predicate<ReminderStatus> filter = inState(call.optional("state"))
                .and(reminder -> name == null || reminder.name().equals(name));
        RemindersDescriptor.Content content =
                RemindersDescriptor.Content.of(reminders.status(topic), unordered(topic), filter, Paging.of(call));
        return call.seesData() ? content : content.counts();
    }

    private Stream<ReminderStatus> unordered(String topic) {
        return node.reminders() instanceof RemindersClient client
                ? client.stream(topic)
                : reminders.list(topic).stream();
    }

    private void requireTopic(String topic) {
        if (!reminders.topics().contains(topic)) {
            throw absent(
                    node,
                    "unknown_topic",
                    "There are no reminders of a topic '" + P2pOperationException.sanitize(topic) + "'.");
        }
    }

    private static Predicate<ReminderStatus> inState(@Nullable String state) {
        return switch (Objects.requireNonNullElse(state, "")) {
            case "" -> reminder -> true;
            case "failed" -> ReminderStatus::isFailed;
            case "retrying" -> RemindersDescriptor::isRetrying;
            case "overdue" -> ReminderStatus::isOverdue;
            case "overrunning" -> ReminderStatus::isOverrunning;
            case "running" -> reminder -> reminder.runningOn().isPresent();
            default ->
                throw P2pOperationException.badRequest(
                        "malformed_input",
                        "'state' must be 'failed', 'retrying', 'overdue', 'overrunning' or 'running'.");
        };
    }

    private OperationResponseBody change(OperationCall call) {
        return call.optionalKey("reminder") == null && call.optionalKey("state") != null
                ? changeFailed(call)
                : changeOne(call);
    }

    private RemindersDescriptor.Changes changeFailed(OperationCall call) {
        // Without its misspelled search, a request would change all of them.
        call.allow("state", "search", "change", EndpointOperations.NAME);
        String topic = call.entry();
        String change = call.required("change");
        boolean cancels = change.equals("cancel");
        if (!call.required("state").equals("failed") || !(cancels || change.equals("now"))) {
            throw P2pOperationException.badRequest(
                    "malformed_input",
                    "Without 'reminder', 'state' must be 'failed', and 'change' must be 'cancel' or 'now'.");
        }
        return whileRunning(node, () -> {
            requireSynchronized(node);
            requireTopic(topic);
            Paging paging = Paging.of(call);
            List<String> names = unordered(topic)
                    .filter(ReminderStatus::isFailed)
                    .map(ReminderStatus::name)
                    .filter(paging::matches)
                    .toList();
            // First, because a failure may leave some of them changed.
            String search = Objects.requireNonNullElse(call.optional("search"), "");
            audit.record(
                    "P2P_FAILED_REMINDERS_CHANGED",
                    Map.of("topic", topic, "search", LogSafeText.of(search), "change", change));
            int count = 0;
            for (int from = 0; from < names.size(); from += BATCH) {
                count += changeBatch(topic, names.subList(from, Math.min(from + BATCH, names.size())), cancels);
            }
            return new RemindersDescriptor.Changes(topic, cancels ? "cancelled" : "hurried", count);
        });
    }

    /** Returns how many have changed. Leaves out those that were scheduled again during the batches before. */
    private int changeBatch(String topic, List<String> names, boolean cancels) {
        List<CompletionStage<Boolean>> changes = names.stream()
                .filter(name -> reminders
                        .find(topic, name)
                        .filter(ReminderStatus::isFailed)
                        .isPresent())
                .map(name -> cancels
                        ? reminders.cancel(topic, name).thenApply(was -> was != Cancelled.NOT_FOUND)
                        : reminders.fireNow(topic, name))
                .toList();
        return (int) changes.stream().filter(NodeCalls::await).count();
    }

    private RemindersDescriptor.Change changeOne(OperationCall call) {
        String topic = call.entry();
        String name = call.requiredKey("reminder");
        String change = call.required("change");
        return whileRunning(node, () -> {
            if (!apply(topic, name, change)) {
                throw absent(
                        node,
                        "unknown_reminder",
                        "The topic has no reminder '" + P2pOperationException.sanitize(name)
                                + "' scheduled, or its handler is running.");
            }
            audit.record("P2P_REMINDER_CHANGED", Map.of("topic", topic, "reminder", name, "change", change));
            return new RemindersDescriptor.Change(
                    topic,
                    name,
                    switch (change) {
                        case "cancel" -> "cancelled";
                        case "now" -> "hurried";
                        default -> "interrupted";
                    });
        });
    }

    private boolean apply(String topic, String name, String change) {
        try {
            return switch (change) {
                case "cancel" -> await(reminders.cancel(topic, name)) != Cancelled.NOT_FOUND;
                case "now" -> await(reminders.fireNow(topic, name));
                case "interrupt" -> {
                    JobOperations.await(reminders.interrupt(topic, name));
                    yield true;
                }
                default ->
                    throw P2pOperationException.badRequest(
                            "malformed_input", "'change' must be 'cancel', 'now' or 'interrupt'.");
            };
        } catch (IllegalArgumentException e) {
            throw P2pOperationException.badRequest("malformed_input", e.getMessage() + ".");
        }
    }
}
