package io.barrel.p2p.spring.boot.service;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.barrel.p2p.internal.client.ErrorPayloadException;
import io.barrel.p2p.messaging.RemoteErrorException;
import io.barrel.p2p.spring.boot.internal.method.JacksonPayloadConverter;
import io.barrel.p2p.wire.NodeId;
import jakarta.standin.ResponseException;
import java.io.IOException;
import java.io.InterruptedIOException;
import java.nio.ByteBuffer;
import java.nio.file.NoSuchFileException;
import java.sql.SQLException;
import java.sql.SQLTimeoutException;
import java.sql.SQLTransientException;
import java.util.HashSet;
import java.util.UUID;
import java.util.stream.Stream;
import javax.naming.NamingException;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.springframework.beans.factory.support.StaticListableBeanFactory;
import org.springframework.boot.test.system.CapturedOutput;
import org.springframework.boot.test.system.OutputCaptureExtension;
import org.springframework.http.HttpStatus;
import org.springframework.http.HttpStatusCode;
import org.springframework.security.authentication.TestingAuthenticationToken;
import org.springframework.security.core.AuthenticationException;
import org.springframework.security.core.userdetails.UsernameNotFoundException;
import org.springframework.web.ErrorResponseException;
import org.springframework.web.server.ResponseStatusException;
import tools.jackson.databind.json.JsonMapper;

/** Declared exceptions whose only fields are those of a library. */
@SuppressWarnings("serial")
@ExtendWith(OutputCaptureExtension.class)
class InheritedStateTests {

    private final DeclaredExceptions exceptions = new DeclaredExceptions(
            ServiceMethod.of("a client", Ledger.class, Ledger.class.getMethods()[0]),
            new JacksonPayloadConverter(JsonMapper.shared(), new StaticListableBeanFactory()),
            new HashSet<>());

    interface Ledger {

        void book()
                throws RetryException, RejectedException, CutOffException, BarredException, NoOrderException,
                        LookupException, NoInvoiceException, ConflictException, NoSuchFileException,
                        SQLTimeoutException, UsernameNotFoundException, ApiException, OutOfStockException;
    }

    static class RetryException extends SQLTransientException {

        RetryException(String message) {
            super(message, "40P01", 17);
        }
    }

    static class RowInUseException extends RetryException {

        RowInUseException(long row) {
            super("row " + row + " is in use");
        }
    }

    static class RejectedException extends SQLException {

        RejectedException(int code) {
            super("rejected", null, code);
        }
    }

    static class ConflictException extends SQLException {

        ConflictException(String message, String sqlState, int errorCode) {
            super(message, sqlState, errorCode);
        }
    }

    static class CutOffException extends InterruptedIOException {

        CutOffException(int bytes) {
            super("cut off");
            bytesTransferred = bytes;
        }
    }

    static class BarredException extends AuthenticationException {

        BarredException(long user) {
            super("user " + user + " is barred");
        }
    }

    static class NoOrderException extends ResponseException {

        NoOrderException(int status) {
            super("no order", status);
        }
    }

    static class LookupException extends NamingException {

        LookupException(long user) {
            super("no user " + user);
            setRootCause(new IOException("refused"));
        }
    }

    static class NoInvoiceException extends NoSuchFileException {

        NoInvoiceException(long order) {
            super("invoice-" + order + ".pdf", null, "archived");
        }
    }

    static class ApiException extends ResponseStatusException {

        public final int status;
        public final String text;

        ApiException(int status, String text) {
            super(HttpStatusCode.valueOf(status), text);
            this.status = status;
            this.text = text;
        }
    }

    static class NoCustomerException extends ApiException {

        NoCustomerException(long id) {
            super(404, "no customer " + id);
        }
    }

    static class OutOfStockException extends ErrorResponseException {

        public final String item;

        OutOfStockException(String item) {
            super(HttpStatus.CONFLICT);
            this.item = item;
            getBody().setProperty("trace", UUID.randomUUID());
        }
    }

    static class RejectedForGoodException extends RejectedException {

        final Thread unsent = Thread.currentThread();

        RejectedForGoodException(int code) {
            super(code);
        }
    }

    static class BarredForGoodException extends BarredException {

        final Thread unsent = Thread.currentThread();

        BarredForGoodException(long user) {
            super(user);
        }
    }

    private Throwable receive(ByteBuffer payload) {
        return exceptions.read(new RemoteErrorException(NodeId.of("a@b"), "ledger", "it failed", "error", payload));
    }

    private Throwable send(Throwable thrown) {
        return receive(((ErrorPayloadException) exceptions.toRemoteFailure(thrown)).payload());
    }

    @Test
    void exceptionArrivesAsTheSuperclassThatRestoresItsState() {
        assertThat(send(new RowInUseException(7)))
                .isExactlyInstanceOf(RetryException.class)
                .hasMessage("row 7 is in use")
                .extracting("SQLState", "errorCode")
                .containsExactly("40P01", 17);
    }

    static Stream<Throwable> withState() {
        RejectedException chained = new RejectedException(0);
        chained.setNextException(new SQLException("next"));
        BarredException barred = new BarredException(7);
        barred.setAuthenticationRequest(new TestingAuthenticationToken("ann", "secret"));
        return Stream.of(
                new RejectedException(5),
                chained,
                new CutOffException(512),
                barred,
                new NoOrderException(409),
                UsernameNotFoundException.fromUsername("a".repeat(300)),
                new RejectedForGoodException(5));
    }

    @ParameterizedTest
    @MethodSource("withState")
    void exceptionWhoseStateNoDeclaredTypeRestoresIsARemoteError(Throwable thrown) {
        assertThat(send(thrown)).isExactlyInstanceOf(RemoteErrorException.class);
    }

    static Stream<SQLException> withSqlState() {
        SQLException chained = new SQLTimeoutException("too slow", "57014", 0);
        chained.setNextException(new SQLException("next"));
        return Stream.of(
                new ConflictException("duplicate key", "23505", 1062),
                new SQLTimeoutException("too slow", null, -7),
                new SQLTimeoutException("too slow"),
                chained);
    }

    @ParameterizedTest
    @MethodSource("withSqlState")
    void sqlExceptionArrivesWithItsState(SQLException thrown) {
        assertThat(send(thrown))
                .hasSameClassAs(thrown)
                .hasMessage(thrown.getMessage())
                .extracting("SQLState", "errorCode")
                .containsExactly(thrown.getSQLState(), thrown.getErrorCode());
    }

    @Test
    void exceptionOfALibraryArrivesWithTheTextsThatItsConstructorTakes() {
        assertThat(send(new NoSuchFileException("a.pdf", "b.pdf", "archived")))
                .isExactlyInstanceOf(NoSuchFileException.class)
                .extracting("file", "otherFile", "reason")
                .containsExactly("a.pdf", "b.pdf", "archived");
        assertThat(send(UsernameNotFoundException.fromUsername("ann")))
                .isExactlyInstanceOf(UsernameNotFoundException.class)
                .hasFieldOrPropertyWithValue("name", "ann");
    }

    @Test
    void subclassWithoutAConstructorArrivesAsTheClassOfTheLibrary() {
        assertThat(send(new NoInvoiceException(7)))
                .isExactlyInstanceOf(NoSuchFileException.class)
                .hasFieldOrPropertyWithValue("reason", "archived");
    }

    @Test
    void nameOfTheClassInAMessageCodeDoesNotRuleOutTheSuperclass() {
        assertThat(send(new NoCustomerException(7)))
                .isExactlyInstanceOf(ApiException.class)
                .hasFieldOrPropertyWithValue("statusCode", HttpStatus.NOT_FOUND);
    }

    @Test
    void messageThatDiffersEachTimeIsNoInheritedState() {
        assertThat(send(new OutOfStockException("tea"))).isExactlyInstanceOf(OutOfStockException.class);
    }

    @Test
    void constructorToAddIsLoggedOnce(CapturedOutput output) {
        send(new RejectedException(5));
        send(new RejectedException(5));

        assertThat(output)
                .containsOnlyOnce(
                        "Add the constructor RejectedException(String message, String sqlState, int errorCode)");
    }

    @Test
    void longInheritedTextDoesNotCountTowardsTheLimitOfAFailure() {
        NoSuchFileException thrown = new NoSuchFileException("a".repeat(ErrorPayloadException.MAX_PAYLOAD / 2));

        assertThat(send(thrown)).hasSameClassAs(thrown).hasMessage(thrown.getMessage());
    }

    static Stream<Throwable> withoutState() {
        return Stream.of(
                new RejectedException(0),
                new CutOffException(0),
                new BarredException(7),
                new NoOrderException(500),
                new LookupException(7),
                new NoSuchFileException("a.pdf"));
    }

    @ParameterizedTest
    @MethodSource("withoutState")
    void exceptionWhoseInheritedFieldsAreUnsetArrivesAsItself(Throwable thrown) {
        assertThat(send(thrown)).hasSameClassAs(thrown).hasMessage(thrown.getMessage());
    }

    @Test
    void subclassThatCannotBeRebuiltArrivesAsItsDeclaredSuperclass() {
        assertThat(send(new BarredForGoodException(7))).isExactlyInstanceOf(BarredException.class);
    }

    @Test
    void exceptionFromTheLastReleaseArrivesAsItDidThere() {
        String payload = "{\"types\":[\"%s\"],\"message\":\"rejected\"}".formatted(BarredException.class.getName());

        assertThat(receive(UTF_8.encode(payload))).isInstanceOf(BarredException.class);
    }
}
