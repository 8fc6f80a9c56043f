package io.barrel.p2p.test;

import io.barrel.p2p.messaging.CodedException;
import io.barrel.p2p.messaging.RemoteErrorException;
import io.barrel.p2p.schedule.Occurrence;

/** What a handler throws that cannot read its payload. */
final class UnreadablePayloadException extends Exception implements CodedException {

    private static final long serialVersionUID = 1L;

    static void refuse(Occurrence occurrence) throws UnreadablePayloadException {
        throw new UnreadablePayloadException();
    }

    @Override
    public String errorCode() {
        return RemoteErrorException.PAYLOAD_REFUSED;
    }
}
