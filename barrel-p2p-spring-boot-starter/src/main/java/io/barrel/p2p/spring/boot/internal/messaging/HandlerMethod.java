package io.barrel.p2p.spring.boot.internal.messaging;

import io.barrel.p2p.messaging.Message;
import io.barrel.p2p.messaging.MessageHandler;
import io.barrel.p2p.spring.boot.internal.method.BeanMethod;
import io.barrel.p2p.spring.boot.internal.method.MessageResponder;
import io.barrel.p2p.spring.boot.internal.method.ReplyWriter;
import io.barrel.p2p.spring.boot.messaging.P2pHandler;
import java.nio.ByteBuffer;
import java.util.concurrent.CompletionStage;
import org.slf4j.LoggerFactory;

/** A method that handles messages. */
final class HandlerMethod implements MessageHandler {

    private static final MessageResponder responder = new MessageResponder(LoggerFactory.getLogger(P2pHandler.class));

    private final BeanMethod<Message> method;
    private final ReplyWriter reply;
    private final boolean ordered;

    HandlerMethod(BeanMethod<Message> method, ReplyWriter reply, boolean ordered) {
        this.method = method;
        this.reply = reply;
        this.ordered = ordered;
    }

    String name() {
        return method.name();
    }

    @Override
    public CompletionStage<ByteBuffer> onMessage(Message message) {
        return responder.respond(message, method, message, reply);
    }

    @Override
    public boolean isOrdered() {
        return ordered;
    }
}
