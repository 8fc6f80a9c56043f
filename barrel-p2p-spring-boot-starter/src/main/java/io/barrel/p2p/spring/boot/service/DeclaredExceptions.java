package io.barrel.p2p.spring.boot.service;

import io.barrel.p2p.internal.base.concurrent.ApplicationCode;
import io.barrel.p2p.internal.base.concurrent.Throwables;
import io.barrel.p2p.internal.base.text.LogSafeText;
import io.barrel.p2p.internal.client.ErrorPayloadException;
import io.barrel.p2p.messaging.RemoteErrorException;
import io.barrel.p2p.spring.boot.internal.method.JacksonPayloadConverter;
import io.barrel.p2p.spring.boot.internal.method.RawPayload;
import io.barrel.p2p.spring.boot.internal.method.ReplyReader;
import io.barrel.p2p.spring.boot.internal.support.ConversionFailures;
import java.lang.reflect.Modifier;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Sends the exceptions that a method declares, so that callers get them as they were thrown. */
final class DeclaredExceptions {

    private static final Logger logger = LoggerFactory.getLogger(P2pService.class);

    /** These classes say nothing about which exceptions may be thrown. */
    private static final Set<Class<?>> ANY =
            Set.of(Throwable.class, Exception.class, RuntimeException.class, Error.class);

    private final List<Class<?>> declared;
    private final JacksonPayloadConverter values;
    private final Set<Class<?>> warned;

    /**
     * Reads the exceptions that a method declares.
     *
     * @param warned the exceptions of which the log has a warning
     */
    DeclaredExceptions(ServiceMethod method, JacksonPayloadConverter values, Set<Class<?>> warned) {
        this.declared =
                method.exceptions().stream().filter(type -> !ANY.contains(type)).toList();
        this.values = values;
        this.warned = warned;
    }

    /** Names the declared classes that cannot be created from their data. */
    void check() {
        for (Class<?> type : declared) {
            try {
                ExceptionFactory factory = new ExceptionFactory(type, values);
                if (!Modifier.isAbstract(type.getModifiers()) && !factory.canCreate()) {
                    values.check()
                            .advise(
                                    type,
                                    "A service declares " + type.getName()
                                            + ", but no constructor fits its data, so callers may get a more general exception.",
                                    factory.advice());
                }
            } catch (RuntimeException | LinkageError e) {
                logger.debug("The exception {} is not checked", type.getName(), e);
            }
        }
    }

    /**
     * The exception with which a call fails after the method has thrown one. If that is declared, it also has the data
     * that callers need to create it.
     */
    Throwable toRemoteFailure(Throwable thrown) {
        Throwable failure = ReplyReader.cause(thrown);
        Throwable original = Throwables.original(failure);
        if (declared.stream().noneMatch(type -> type.isInstance(original))) {
            return thrown;
        }
        return ApplicationCode.call(() -> withPayload(failure, original), unwritten -> {
            Throwable reason = ConversionFailures.redact(unwritten);
            warnOfUnwritten(original, LogSafeText.of(String.valueOf(reason.getMessage())));
            logger.debug("Why it cannot be written", reason);
            return failure;
        });
    }

    private Throwable withPayload(Throwable failure, Throwable original) {
        ByteBuffer payload = write(original);
        if (payload.remaining() <= ErrorPayloadException.MAX_PAYLOAD) {
            return new ErrorPayloadException(failure, payload);
        }
        warnOfUnwritten(original, "it has more than " + ErrorPayloadException.MAX_PAYLOAD + " bytes");
        return failure;
    }

    private void warnOfUnwritten(Throwable failure, String reason) {
        if (warned.add(failure.getClass())) {
            logger.atWarn()
                    .addKeyValue("reason", reason)
                    .log(
                            "{} cannot be written as JSON, and callers get a more general exception: {}",
                            failure.getClass().getName(),
                            reason);
        }
    }

    private ByteBuffer write(Throwable failure) {
        List<String> types = new ArrayList<>();
        for (Class<?> type = failure.getClass();
                type != null && !ANY.contains(type) && types.size() < ExceptionEnvelope.MAX_TYPES;
                type = type.getSuperclass()) {
            types.add(type.getName());
        }
        Map<String, ByteBuffer> properties = new LinkedHashMap<>();
        for (ExceptionProperty property : ExceptionProperty.of(failure.getClass())) {
            properties.putIfAbsent(property.name(), values.writePart(property.of(failure), property.type()));
        }
        return new ExceptionEnvelope(
                        types,
                        failure.getMessage(),
                        properties,
                        InheritedState.of(failure),
                        InheritedState.isSetIn(failure))
                .write();
    }

    /** The exception for the caller: the service's, if it is declared here and can be created, else the given one. */
    Throwable read(Throwable failure) {
        if (!(failure instanceof RemoteErrorException remote)
                || declared.isEmpty()
                || !remote.payload().hasRemaining()) {
            return failure;
        }
        return ApplicationCode.call(
                () -> create(ExceptionEnvelope.read(RawPayload.bytes(remote.payload())), remote), e -> {
                    logger.debug(
                            "The failure that {} sent cannot be read", remote.node(), ConversionFailures.redact(e));
                    return failure;
                });
    }

    private Throwable create(ExceptionEnvelope envelope, RemoteErrorException remote) {
        for (String name : envelope.types()) {
            Class<?> type = find(name);
            if (type != null) {
                Throwable created = new ExceptionFactory(type, values).create(envelope, remote);
                if (created != null) {
                    return created;
                }
                warnOfUncreated(type, remote);
            }
        }
        return remote;
    }

    private void warnOfUncreated(Class<?> type, RemoteErrorException remote) {
        if (warned.add(type)) {
            logger.atWarn()
                    .addKeyValue("node", remote.node())
                    .log(
                            "{} cannot be created from the data that {} sent, and callers get a more general"
                                    + " exception. {}",
                            type.getName(),
                            remote.node(),
                            new ExceptionFactory(type, values).advice());
        }
    }

    /**
     * The class of the given name, if it is declared or a subclass of a declared class of the application. The name
     * comes from another node, so no other class is loaded, and the class that is found is not initialized.
     */
    private @Nullable Class<?> find(String name) {
        for (Class<?> type : declared) {
            Class<?> found = type.getName().equals(name) ? type : loadSubclass(type, name);
            if (found != null && !Modifier.isAbstract(found.getModifiers())) {
                return found;
            }
        }
        return null;
    }

    private static @Nullable Class<?> loadSubclass(Class<?> type, String name) {
        if (ServiceContract.isLibraryType(type) || ServiceContract.isLibraryType(name)) {
            return null;
        }
        try {
            Class<?> found = Class.forName(name, false, type.getClassLoader());
            return type.isAssignableFrom(found) ? found : null;
        } catch (ClassNotFoundException | LinkageError e) {
            // A superclass of it may exist here.
            return null;
        }
    }
}
