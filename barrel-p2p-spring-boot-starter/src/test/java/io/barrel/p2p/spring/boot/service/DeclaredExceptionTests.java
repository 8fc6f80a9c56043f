package io.barrel.p2p.spring.boot.service;

import static io.barrel.testsupport.Timeouts.AWAIT_TIMEOUT;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import com.fasterxml.jackson.annotation.JsonCreator;
import com.fasterxml.jackson.annotation.JsonIgnore;
import com.fasterxml.jackson.annotation.JsonProperty;
import io.barrel.p2p.messaging.CodedException;
import io.barrel.p2p.messaging.RemoteErrorException;
import io.barrel.p2p.service.ServiceRegistry;
import io.barrel.p2p.spring.boot.NodeApplication;
import io.barrel.p2p.spring.boot.internal.method.JacksonPayloadConverter;
import io.barrel.p2p.wire.NodeId;
import java.io.FileNotFoundException;
import java.io.IOException;
import java.lang.reflect.Method;
import java.nio.file.Path;
import java.time.Instant;
import java.util.HashSet;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeoutException;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.EnumSource.Mode;
import org.junit.jupiter.params.provider.ValueSource;
import org.springframework.beans.factory.support.StaticListableBeanFactory;
import org.springframework.boot.WebApplicationType;
import org.springframework.boot.test.system.CapturedOutput;
import org.springframework.boot.test.system.OutputCaptureExtension;
import tools.jackson.databind.json.JsonMapper;

/** Exceptions that the methods of a service declare, thrown in one application and caught in another. */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@ExtendWith(OutputCaptureExtension.class)
@SuppressWarnings("serial") // its exceptions are sent as JSON
class DeclaredExceptionTests {

    @SuppressWarnings("NullAway.Init")
    private NodeApplication offering;

    @SuppressWarnings("NullAway.Init")
    private NodeApplication calling;

    @SuppressWarnings("NullAway.Init")
    private Shop shop;

    @BeforeAll
    void start(@TempDir Path directory) {
        offering =
                NodeApplication.start(WebApplicationType.NONE, List.of(Shelves.class), directory.resolve("offering"));
        calling = NodeApplication.start(
                WebApplicationType.NONE,
                List.of(),
                directory.resolve("calling"),
                "barrel.p2p.contact-nodes=" + offering.contact(),
                "spring.jackson.property-naming-strategy=SNAKE_CASE");
        await().atMost(AWAIT_TIMEOUT)
                .until(() -> !calling.context
                        .getBean(ServiceRegistry.class)
                        .lookup("shop")
                        .isEmpty());
        shop = calling.context.getBean(P2pClients.class).client(Shop.class, "shop");
    }

    @AfterAll
    void stop() {
        calling.close();
        offering.close();
    }

    /** What goes wrong. */
    enum Failure {
        MESSAGE,
        NO_MESSAGE,
        MESSAGE_AND_CAUSE,
        SEVERAL_PROPERTIES,
        BELOW_A_DECLARED_ONE,
        CREATOR,
        SETTER,
        UNCHECKED,
        CODED,
        MESSAGE_FROM_A_NUMBER,
        MESSAGE_FROM_A_NAME,
        OF_JAVA,
        // From here on the caller gets the general one.
        NOTHING_FITS,
        WRITES_NO_JSON,
        UNDECLARED;

        Exception exception() {
            return switch (this) {
                case MESSAGE -> new ClosedException("on Sundays");
                case NO_MESSAGE -> new ClosedException(null);
                case MESSAGE_AND_CAUSE -> new BrokenException("the till", new IllegalStateException("no power"));
                case SEVERAL_PROPERTIES -> new SoldOutException("tea", 2, Instant.EPOCH);
                case BELOW_A_DECLARED_ONE -> new SoldOutForeverException("gin", "a law");
                case CREATOR -> LimitException.of(3, List.of("tea", "gin"));
                case SETTER -> PricyException.at(250);
                case UNCHECKED -> new GoneException("the shop");
                case CODED -> new UnpaidException("a bill");
                case MESSAGE_FROM_A_NUMBER -> new NotFoundException(7);
                case MESSAGE_FROM_A_NAME -> new NoUserException("ann");
                case OF_JAVA -> new IOException("no paper");
                case NOTHING_FITS -> new OddException(7, 8);
                case WRITES_NO_JSON -> new HeavyException();
                case UNDECLARED -> new IllegalArgumentException("what?");
            };
        }
    }

    private void assertIsThrown(Failure failure, @Nullable Throwable caught) {
        assertThat(caught)
                .hasSameClassAs(failure.exception())
                .hasMessage(failure.exception().getMessage())
                .usingRecursiveComparison()
                .ignoringFields("cause", "stackTrace", "suppressedExceptions", "detailMessage", "secret")
                .isEqualTo(failure.exception());
        assertThat(caught)
                .cause()
                .isInstanceOfSatisfying(
                        RemoteErrorException.class,
                        cause -> assertThat(cause.node()).isEqualTo(offering.name()));
    }

    @ParameterizedTest
    @EnumSource(
            mode = Mode.EXCLUDE,
            names = {"OF_JAVA", "NOTHING_FITS", "WRITES_NO_JSON", "UNDECLARED"})
    void declaredExceptionIsCaughtAsItself(Failure failure) throws Exception {
        assertThatThrownBy(() -> shop.sell(failure)).satisfies(caught -> assertIsThrown(failure, caught));
        assertThat(shop.sellLater(failure))
                .failsWithin(AWAIT_TIMEOUT)
                .withThrowableOfType(ExecutionException.class)
                .satisfies(caught -> assertIsThrown(failure, caught.getCause()));
    }

    @ParameterizedTest
    @EnumSource(names = {"NOTHING_FITS", "WRITES_NO_JSON", "UNDECLARED"})
    void undeclaredExceptionIsReportedByItsClassName(Failure failure) {
        assertThatThrownBy(() -> shop.sell(failure))
                .isInstanceOfSatisfying(
                        RemoteErrorException.class,
                        caught -> assertThat(caught.error())
                                .isEqualTo(failure.exception().getClass().getName()));
    }

    @Test
    void classThatCannotBeCreatedIsNamedAtTheStart() {
        assertThat(offering.node().problems().advice())
                .filteredOn(advice -> advice.cause().startsWith("A service declares"))
                .singleElement()
                .satisfies(advice -> {
                    assertThat(advice.subject()).isEqualTo(OddException.class.getName());
                    assertThat(advice.fix()).startsWith("Add the constructor OddException(String message)");
                });
    }

    @Test
    void jdkExceptionIsItselfOrItsDeclaredSuperclass() {
        assertThatThrownBy(() -> shop.sell(Failure.OF_JAVA))
                .isExactlyInstanceOf(IOException.class)
                .hasMessage("no paper");
        assertThatThrownBy(() -> shop.print())
                .isExactlyInstanceOf(IOException.class)
                .hasMessage("paper")
                .cause()
                .isInstanceOfSatisfying(
                        RemoteErrorException.class,
                        caught -> assertThat(caught.error()).isEqualTo(FileNotFoundException.class.getName()));
    }

    @Test
    void codeOfAnExceptionIsReportedToo() {
        assertThatThrownBy(() -> shop.sell(Failure.CODED))
                .cause()
                .isInstanceOfSatisfying(
                        RemoteErrorException.class,
                        caught -> assertThat(caught.error()).isEqualTo("unpaid"));
    }

    @Test
    void methodThatDeclaresAnyExceptionGetsARemoteError() {
        assertThatThrownBy(() -> shop.doAnything())
                .isInstanceOfSatisfying(
                        RemoteErrorException.class,
                        caught -> assertThat(caught.error()).isEqualTo(TimeoutException.class.getName()));
    }

    /** Has the same methods, and knows one exception less. */
    @Test
    void methodThatDoesNotDeclareItGetsARemoteError() {
        Kiosk kiosk = calling.context.getBean(P2pClients.class).client(Kiosk.class, "shop");

        assertThatThrownBy(() -> kiosk.sell(Failure.MESSAGE)).isInstanceOf(RemoteErrorException.class);
        assertThatThrownBy(() -> kiosk.sell(Failure.SEVERAL_PROPERTIES)).isInstanceOf(SoldOutException.class);
    }

    private static Throwable read(String payload) throws NoSuchMethodException {
        return read(payload, exceptions());
    }

    private static DeclaredExceptions exceptions() throws NoSuchMethodException {
        return exceptions(Kiosk.class, Kiosk.class.getMethod("sell", Failure.class));
    }

    private static DeclaredExceptions exceptions(Class<?> type, Method method) {
        return new DeclaredExceptions(
                ServiceMethod.of("a client", type, method),
                new JacksonPayloadConverter(new JsonMapper(), new StaticListableBeanFactory()),
                new HashSet<>());
    }

    private static Throwable read(String payload, DeclaredExceptions exceptions) {
        return exceptions.read(
                new RemoteErrorException(NodeId.of("a@b"), "shop", "it failed", "error", UTF_8.encode(payload)));
    }

    @ParameterizedTest
    @ValueSource(classes = {OddException.class, PrefixedException.class, UnlikeNamesException.class})
    void exceptionThatCannotBeCreatedIsLoggedOnce(Class<?> type, CapturedOutput output) throws NoSuchMethodException {
        String payload =
                "{\"types\":[\"%s\"],\"message\":\"x\",\"properties\":{\"items\":[]}}".formatted(type.getName());
        DeclaredExceptions exceptions = exceptions();

        assertThat(read(payload, exceptions)).isInstanceOf(RemoteErrorException.class);
        assertThat(read(payload, exceptions)).isInstanceOf(RemoteErrorException.class);

        assertThat(output).containsOnlyOnce(type.getName() + " cannot be created from the data that a@b sent");
    }

    @Test
    void exceptionOfANewerReleaseIsItsKnownSuperclass() throws NoSuchMethodException {
        assertThat(read("""
                        {"types":["shop.LostException","%s"],"new":[1],"message":"x","properties":{"item":"tea","by":{"a":1}}}
                        """.formatted(SoldOutException.class.getName())))
                .isInstanceOfSatisfying(SoldOutException.class, caught -> {
                    assertThat(caught.item()).isEqualTo("tea");
                    assertThat(caught.getLeft()).isZero();
                    assertThat(caught.since()).isNull();
                });
    }

    @Test
    void exceptionPropertiesEvolveAsPayloadsDo() throws NoSuchMethodException {
        assertThat(read("""
                        {"types":["%s"],"message":"x","properties":{"reason":"LAW","others":["LAW","STRIKE"],"days":null}}
                        """.formatted(RefusedException.class.getName())))
                .isInstanceOfSatisfying(RefusedException.class, caught -> {
                    assertThat(caught.reason).isNull();
                    assertThat(caught.others).containsExactly(Reason.STRIKE);
                    assertThat(caught.days).isZero();
                });
    }

    @Test
    void exceptionThatCannotBeSerializedIsLoggedOnce(CapturedOutput output) throws NoSuchMethodException {
        DeclaredExceptions exceptions = exceptions(Shop.class, Shop.class.getMethod("sell", Failure.class));
        Throwable failure = Failure.WRITES_NO_JSON.exception();

        assertThat(exceptions.toRemoteFailure(failure)).isSameAs(failure);
        assertThat(exceptions.toRemoteFailure(failure)).isSameAs(failure);

        assertThat(output).containsOnlyOnce(HeavyException.class.getName() + " cannot be written as JSON");
    }

    @Test
    void exceptionOfAGenericInterfaceFollowsTheTypeArgument() throws NoSuchMethodException {
        Method find = Find.class.getMethod("find", String.class);
        String payload = "{\"types\":[\"%s\"],\"message\":\"x\"}".formatted(ClosedException.class.getName());

        assertThat(read(payload, exceptions(FindItem.class, find))).isInstanceOf(ClosedException.class);
        assertThat(read(payload, exceptions(Find.class, find))).isInstanceOf(RemoteErrorException.class);
    }

    @Test
    void voidMethodThrowsItsDeclaredException() {
        assertThatThrownBy(shop::reserve).isInstanceOf(ClosedException.class).hasMessage("on Sundays");
    }

    @Test
    void nothingRunsOfAClassThatIsNotDeclared() throws NoSuchMethodException {
        assertThat(read("{\"types\":[\"" + Trap.class.getName() + "\"],\"properties\":{}}"))
                .isInstanceOf(RemoteErrorException.class);
        assertThat(sprung).isFalse();
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "{",
                "[]",
                "null",
                "{\"types\":7}",
                "{\"types\":[7],\"properties\":[]}",
                "{\"types\":[\"$SoldOutException\"],\"properties\":{\"left\":\"few\",\"item\":[]}}"
            })
    void malformedExceptionStaysARemoteError(String payload) throws NoSuchMethodException {
        String type = SoldOutException.class.getName();
        assertThat(read(payload.replace("$SoldOutException", type))).isInstanceOf(RemoteErrorException.class);
    }

    interface Trapped {

        void run() throws Trap;
    }

    @Test
    void checkAtTheStartRunsNothingOfADeclaredClass() throws NoSuchMethodException {
        exceptions(Trapped.class, Trapped.class.getMethod("run")).check();

        assertThat(sprung).isFalse();
    }

    private static boolean sprung;

    static class Trap extends RuntimeException {

        private static final long serialVersionUID = 1L;

        static {
            sprung = true;
        }

        final int code = 1;

        Trap(String message) {
            super(message);
        }
    }

    interface Shop {

        int sell(Failure failure)
                throws ClosedException, BrokenException, SoldOutException, LimitException, PricyException,
                        GoneException, UnpaidException, NotFoundException, IOException, OddException, HeavyException;

        CompletableFuture<Integer> sellLater(Failure failure)
                throws ClosedException, BrokenException, SoldOutException, LimitException, PricyException,
                        GoneException, UnpaidException, NotFoundException, IOException;

        int print() throws IOException;

        void reserve() throws ClosedException;

        int doAnything() throws Exception;
    }

    interface Find<T, E extends Exception> {

        T find(String name) throws E;
    }

    interface FindItem extends Find<String, ClosedException> {}

    interface Kiosk {

        int sell(Failure failure)
                throws SoldOutException, RefusedException, OddException, PrefixedException, UnlikeNamesException;
    }

    @P2pService("shop")
    static class Shelves implements Shop {

        @Override
        public int sell(Failure failure) {
            return Shelves.<RuntimeException>fail(failure.exception());
        }

        @SuppressWarnings("unchecked")
        private static <E extends Exception> int fail(Exception exception) throws E {
            throw (E) exception;
        }

        @Override
        public CompletableFuture<Integer> sellLater(Failure failure) {
            return CompletableFuture.failedFuture(failure.exception());
        }

        @Override
        public void reserve() throws ClosedException {
            throw new ClosedException("on Sundays");
        }

        @Override
        public int print() throws IOException {
            throw new FileNotFoundException("paper");
        }

        @Override
        public int doAnything() throws Exception {
            throw new TimeoutException("too much");
        }
    }

    /** Exposes only a message that it builds itself. */
    static class NotFoundException extends Exception {

        private static final long serialVersionUID = 1L;

        NotFoundException(long id) {
            super("no order " + id);
        }
    }

    static class NoUserException extends GoneException {

        private static final long serialVersionUID = 1L;

        NoUserException(String name) {
            super("no user " + name);
        }
    }

    /** Would arrive with its prefix twice. */
    static class PrefixedException extends NotFoundException {

        private static final long serialVersionUID = 1L;

        PrefixedException(long id) {
            super(id);
        }

        @Override
        public String getMessage() {
            return "sorry, " + super.getMessage();
        }
    }

    static class UnlikeNamesException extends Exception {

        private static final long serialVersionUID = 1L;

        public final List<String> items;

        UnlikeNamesException(List<String> all) {
            super(all.size() + " items");
            items = all;
        }
    }

    enum Reason {
        STRIKE
    }

    static class RefusedException extends Exception {

        private static final long serialVersionUID = 1L;

        public final @Nullable Reason reason;
        public final List<Reason> others;
        public int days;

        RefusedException(@Nullable Reason reason, List<Reason> others) {
            super("because of " + reason);
            this.reason = reason;
            this.others = others;
        }
    }

    static class ClosedException extends Exception {

        private static final long serialVersionUID = 1L;

        ClosedException(@Nullable String message) {
            super(message);
        }
    }

    static class BrokenException extends Exception {

        private static final long serialVersionUID = 1L;

        BrokenException(String what, Throwable cause) {
            super(what, cause);
        }
    }

    /** Makes its message itself. */
    static class SoldOutException extends Exception {

        private static final long serialVersionUID = 1L;

        private final String item;
        private final int left;
        private final Instant since;

        @JsonIgnore
        private final String secret = "of the house";

        SoldOutException(String item, int left, Instant since) {
            super("only " + left + " of " + item);
            this.item = item;
            this.left = left;
            this.since = since;
        }

        SoldOutException(String item) {
            this(item, 0, Instant.MAX);
        }

        public String item() {
            return item;
        }

        public int getLeft() {
            return left;
        }

        public Instant since() {
            return since;
        }

        public String secret() {
            return secret;
        }
    }

    static class SoldOutForeverException extends SoldOutException {

        private static final long serialVersionUID = 1L;

        public final String reason;

        SoldOutForeverException(String item, String reason) {
            super(item);
            this.reason = reason;
        }
    }

    static final class LimitException extends Exception {

        private static final long serialVersionUID = 1L;

        private final int most;
        private final List<String> items;

        private LimitException(String message, int most, List<String> items) {
            super(message);
            this.most = most;
            this.items = items;
        }

        @JsonCreator
        static LimitException of(@JsonProperty("limit") int most, @JsonProperty("what") List<String> items) {
            return new LimitException("at most " + most + " of " + items, most, items);
        }

        @JsonProperty("limit")
        public int most() {
            return most;
        }

        @JsonProperty("what")
        public List<String> items() {
            return items;
        }
    }

    static class PricyException extends Exception {

        private static final long serialVersionUID = 1L;

        private int cents;

        static PricyException at(int cents) {
            PricyException exception = new PricyException();
            exception.setCents(cents);
            return exception;
        }

        public int getCents() {
            return cents;
        }

        public void setCents(int cents) {
            this.cents = cents;
        }
    }

    static class GoneException extends RuntimeException {

        private static final long serialVersionUID = 1L;

        GoneException(String message) {
            super(message);
        }
    }

    static class UnpaidException extends Exception implements CodedException {

        private static final long serialVersionUID = 1L;

        UnpaidException(String message) {
            super(message);
        }

        @Override
        public String errorCode() {
            return "unpaid";
        }
    }

    /** Has state that is not sent. */
    static class OddException extends Exception {

        private static final long serialVersionUID = 1L;

        final int sum;

        OddException(int one, int other) {
            super(one + " and " + other);
            sum = one + other;
        }
    }

    static class HeavyException extends Exception {

        private static final long serialVersionUID = 1L;

        public String getWeight() {
            return weight;
        }

        private final String weight = "x".repeat(100_000);
    }
}
