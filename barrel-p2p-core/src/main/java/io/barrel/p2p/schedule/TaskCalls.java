package io.barrel.p2p.schedule;

/** What {@link Progress} asks the application to do. On the loop. */
interface TaskCalls {

    /**
     * Work out what follows, and answer with {@link Progress#planned}, now or later.
     *
     * @param after the last tick that is finished, as in {@link Plan#of}
     * @param wallMillis the time of the wall clock
     */
    void ask(Task task, long after, long wallMillis);

    /** Run an occurrence. All nodes have been told that it runs here. */
    void run(Task task, Turn turn);

    /** Do something about a run that is under way. */
    void intervene(String name, Intervention intervention);
}
