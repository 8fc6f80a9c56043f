package io.barrel.p2p.internal.state.reminder;

import io.barrel.p2p.internal.state.claim.GroupNames;
import io.barrel.p2p.schedule.Reminders;

/** Validates the topics and names of reminders. */
public final class ReminderNames {

    /** Topics that begin like this are kept for the library. */
    private static final String RESERVED = "barrel_p2p:";

    private static final GroupNames NAMES = new GroupNames("", "a reminder", Reminders.MAX_NAME);

    private ReminderNames() {}

    /**
     * Checks a topic that the application gives.
     *
     * @throws IllegalArgumentException if it is not valid; the message says why
     */
    public static void check(String topic) {
        ReminderTopic.NAMES.group(topic);
        if (topic.startsWith(RESERVED)) {
            throw new IllegalArgumentException("A topic must not begin with " + RESERVED);
        }
    }

    /** As {@link #check(String)}, for a topic and the name of a reminder. */
    public static void check(String topic, String name) {
        check(topic);
        NAMES.group(name);
    }

    /** Whether an entry of another node is a reminder. Others are those of later versions, which this one passes on. */
    public static boolean areValid(String topic, String name) {
        return ReminderTopic.NAMES.isValid(topic) && !topic.startsWith(RESERVED) && NAMES.isValid(name);
    }
}
