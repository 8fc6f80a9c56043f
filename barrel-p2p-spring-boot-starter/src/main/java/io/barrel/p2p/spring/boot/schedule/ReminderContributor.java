package io.barrel.p2p.spring.boot.schedule;

import static io.barrel.p2p.spring.boot.internal.endpoint.NodeCalls.absent;
import static io.barrel.p2p.spring.boot.internal.endpoint.NodeCalls.await;
import static io.barrel.p2p.spring.boot.internal.endpoint.NodeCalls.whileRunning;

import io.barrel.p2p.BarrelP2p;
import io.barrel.p2p.schedule.Cancelled;
import io.barrel.p2p.schedule.ReminderStatus;
import io.barrel.p2p.schedule.Reminders;
import io.barrel.p2p.spring.boot.internal.endpoint.EndpointContributor;
import io.barrel.p2p.spring.boot.internal.endpoint.EndpointOperations;
import io.barrel.p2p.spring.boot.internal.endpoint.OperationAudit;
import io.barrel.p2p.spring.boot.internal.endpoint.OperationCall;
import io.barrel.p2p.spring.boot.internal.endpoint.P2pOperationException;
import io.barrel.p2p.spring.boot.internal.endpoint.Paging;
import java.util.Map;
import java.util.Objects;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;
import org.springframework.aot.hint.annotation.RegisterReflectionForBinding;

/** Shows pending reminders, and lets an operator cancel them, fire them at once or interrupt their handlers. */
@RegisterReflectionForBinding({
    RemindersDescriptor.class,
    RemindersDescriptor.Content.class,
    RemindersDescriptor.Change.class
})
final class ReminderContributor implements EndpointContributor {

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
    }

    private RemindersDescriptor.Content topic(OperationCall call) {
        String topic = call.entry();
        call.checkSearch("reminder");
        if (!reminders.topics().contains(topic)) {
            throw absent(
                    node,
                    "unknown_topic",
                    "There are no reminders of a topic '" + P2pOperationException.sanitize(topic) + "'.");
        }
        String name = call.optionalKey("reminder");
        Predicate<ReminderStatus> filter = inState(call.optional("state"))
                .and(reminder -> name == null || reminder.name().equals(name));
        RemindersDescriptor.Content content = RemindersDescriptor.Content.of(topic, reminders, filter, Paging.of(call));
        return call.seesData() ? content : content.counts();
    }

    private static Predicate<ReminderStatus> inState(@Nullable String state) {
        return switch (Objects.requireNonNullElse(state, "")) {
            case "" -> reminder -> true;
            case "failed" -> ReminderStatus::isFailed;
            case "overdue" -> ReminderStatus::isOverdue;
            case "overrunning" -> ReminderStatus::isOverrunning;
            case "running" -> reminder -> reminder.runningOn().isPresent();
            default ->
                throw P2pOperationException.badRequest(
                        "malformed_input", "'state' must be 'failed', 'overdue', 'overrunning' or 'running'.");
        };
    }

    private RemindersDescriptor.Change change(OperationCall call) {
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
