package io.barrel.p2p.spring.boot.jdbc.released;

import static java.nio.file.StandardOpenOption.APPEND;
import static java.nio.file.StandardOpenOption.CREATE;

import io.barrel.p2p.BarrelP2p;
import io.barrel.p2p.leader.Candidacy;
import io.barrel.p2p.leader.CandidacyOptions;
import io.barrel.p2p.leader.Guarantee;
import io.barrel.p2p.leader.Leadership;
import io.barrel.p2p.map.ReplicatedMap;
import io.barrel.p2p.roster.MemberStatus;
import io.barrel.p2p.schedule.Reminder;
import io.barrel.p2p.spring.boot.jdbc.process.Commands;
import io.barrel.p2p.spring.boot.jdbc.process.DatabaseBeans;
import io.barrel.p2p.spring.boot.map.P2pMaps;
import io.barrel.p2p.spring.boot.schedule.P2pReminders;
import io.barrel.p2p.spring.boot.schedule.ReminderListener;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletionStage;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.boot.autoconfigure.condition.ConditionalOnBooleanProperty;
import org.springframework.boot.health.actuate.endpoint.HealthEndpoint;
import org.springframework.context.ApplicationContext;
import org.springframework.context.annotation.Import;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.transaction.support.TransactionTemplate;

/**
 * The application of {@link ReleasedApplicationIT}. It runs with today's starter and with that of the previous release,
 * so it uses only what both have.
 */
@EnableAutoConfiguration
@Import({Audit.class, Inbox.class, Ledger.WithDatabase.class, Ledger.WithoutDatabase.class})
public final class Ledger implements Commands {

    /** The name of a map. */
    static final String BALANCES = "balances";

    /** A topic whose reminders are due in a year. */
    static final String RENEWALS = "renewals";

    /** The topic of reminders that are due at once, and the table or file that gets a line when one fires. */
    static final String PAYMENTS = "payments";

    private static final String DATABASE = "barrel.p2p.jdbc.enabled";

    private final ApplicationContext context;
    private final BarrelP2p node;
    private final P2pReminders reminders;
    private final ReplicatedMap<String, String> balances;
    private final boolean database;
    private final Candidacy candidacy;

    Ledger(ApplicationContext context, BarrelP2p node, P2pReminders reminders, P2pMaps maps) {
        this.context = context;
        this.node = node;
        this.reminders = reminders;
        this.balances = maps.map(BALANCES, String.class, String.class);
        this.database = context.getEnvironment().getRequiredProperty(DATABASE, Boolean.class);
        Guarantee guarantee = database ? Guarantee.EXCLUSIVE : Guarantee.BEST_EFFORT;
        this.candidacy = node.leaders()
                .campaign(
                        "closing",
                        CandidacyOptions.builder().guarantee(guarantee).build());
    }

    /** Starts one instance. */
    public static void main(String[] arguments) throws IOException {
        Commands.serve(Ledger.class, arguments);
    }

    @Override
    public String execute(List<String> words) {
        return switch (words.get(0)) {
            case "readiness" -> readiness();
            case "versions" -> versions();
            case "leads" ->
                String.valueOf(candidacy.leadership().filter(Leadership::isHeld).isPresent());
            case "put" -> acknowledge(put(words.get(1), words.get(2), words.get(3)));
            case "remove" -> acknowledge(remove(words.get(1), words.get(2)));
            case "pay" -> pay(words.get(1));
            case "entries" -> entries();
            case "port" -> context.getEnvironment().getRequiredProperty("local.server.port");
            case "subscribed" -> String.valueOf(context.getBean(Inbox.class).hasSubscribed(words.get(1)));
            case "notify" -> context.getBean(Inbox.class).notify(words.get(1), words.get(2));
            case "ban" -> context.getBean(Inbox.class).ban(words.get(1));
            default -> throw new IllegalArgumentException("No such command: " + words);
        };
    }

    private String readiness() {
        var health = context.getBean(HealthEndpoint.class).healthForPath("readiness");
        return health == null ? "no such group" : health.getStatus().getCode();
    }

    private String versions() {
        return node.roster().members().stream()
                .filter(member -> member.status() == MemberStatus.ALIVE)
                .map(member -> String.valueOf(member.version()))
                .collect(Collectors.joining(" "));
    }

    private CompletionStage<?> put(String table, String key, String value) {
        return table.equals(BALANCES)
                ? balances.put(key, value)
                : reminders.schedule(table, key, Reminder.in(Duration.ofDays(365)), value);
    }

    private CompletionStage<?> remove(String table, String key) {
        return table.equals(BALANCES) ? balances.remove(key) : reminders.cancel(table, key);
    }

    private String pay(String id) {
        Reminder now = Reminder.in(Duration.ZERO);
        if (!database) {
            return acknowledge(reminders.schedule(PAYMENTS, id, now, id));
        }
        context.getBean(TransactionTemplate.class)
                .executeWithoutResult(transaction -> reminders.scheduleAfterCommit(PAYMENTS, id, now, id));
        return "";
    }

    private static String acknowledge(CompletionStage<?> change) {
        change.toCompletableFuture().join();
        return "";
    }

    /** Each as {@code table/key=value}. */
    private String entries() {
        return Stream.concat(
                        balances.snapshot().entrySet().stream().map(entry -> BALANCES + "/" + entry),
                        reminders.list(RENEWALS).stream()
                                .map(one -> RENEWALS + "/" + one.name() + "=" + reminders.payload(one, String.class)))
                .collect(Collectors.joining(" "));
    }

    @ConditionalOnBooleanProperty(DATABASE)
    @Import(DatabaseBeans.class)
    static class WithDatabase {

        private final ApplicationContext context;

        WithDatabase(ApplicationContext context) {
            this.context = context;
        }

        @ReminderListener(topic = PAYMENTS, exactlyOnce = true)
        void onPayment(String id) {
            context.getBean(JdbcTemplate.class).update("insert into " + PAYMENTS + " values (?)", id);
        }
    }

    @ConditionalOnBooleanProperty(name = DATABASE, havingValue = false)
    static class WithoutDatabase {

        @ReminderListener(PAYMENTS)
        void onPayment(String id) throws IOException {
            Files.writeString(Path.of(PAYMENTS), id + "\n", CREATE, APPEND);
        }
    }
}
