package io.barrel.p2p.spring.boot.service;

import io.barrel.p2p.messaging.Message;
import io.barrel.p2p.messaging.MessageHandler;
import io.barrel.p2p.spring.boot.internal.method.BeanMethod;
import io.barrel.p2p.spring.boot.internal.method.MessageResponder;
import io.barrel.p2p.spring.boot.internal.method.ReplyWriter;
import io.barrel.p2p.spring.boot.method.PayloadException;
import java.nio.ByteBuffer;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import org.slf4j.LoggerFactory;

/**
 * A service that a bean offers.
 *
 * @param bean name of the bean in log lines
 * @param metadata its metadata in the registry
 * @param text the methods as text, for callers of one that does not exist
 * @param methods the methods by their signature in calls
 * @param isOrdered as {@link P2pService#ordered}
 */
record ExportedService(
        String bean, Map<String, String> metadata, String text, Map<Signature, Method> methods, boolean isOrdered)
        implements MessageHandler {

    private static final MessageResponder responder = new MessageResponder(LoggerFactory.getLogger(P2pService.class));

    @Override
    public CompletionStage<ByteBuffer> onMessage(Message message) {
        JsonCalls.Call call;
        Method method;
        try {
            call = CallEnvelope.read(message.payload());
            method = find(call.signature());
        } catch (PayloadException e) {
            return responder.refuse(message, bean, e);
        }
        CompletableFuture<ByteBuffer> result = new CompletableFuture<>();
        responder.respond(message, method.called(), call, method.reply()).whenComplete((reply, failure) -> {
            if (failure == null) {
                result.complete(reply);
            } else {
                result.completeExceptionally(method.exceptions().toRemoteFailure(failure));
            }
        });
        return result;
    }

    private Method find(Signature signature) throws PayloadException {
        Method method = methods.get(signature);
        if (method == null) {
            throw new PayloadException("there is no method " + signature + ", but " + text, null);
        }
        return method;
    }

    /**
     * A method of the service.
     *
     * @param called calls the method of the bean
     * @param reply writes its result as the reply
     * @param exceptions the exceptions that callers get as they were thrown
     */
    record Method(BeanMethod<JsonCalls.Call> called, ReplyWriter reply, DeclaredExceptions exceptions) {}
}
