package io.barrel.p2p.spring.boot.actuate;

import java.io.InputStream;
import org.springframework.boot.actuate.endpoint.OperationResponseBody;
import org.springframework.core.io.InputStreamResource;

/** JSON Lines as the response of an operation over HTTP. The web server streams them, and closes the stream. */
final class Download extends InputStreamResource implements OperationResponseBody {

    private final long bytes;

    /** Creates a response with that length, by which a client detects truncation. */
    Download(InputStream lines, long bytes) {
        super(lines);
        this.bytes = bytes;
    }

    @Override
    public long contentLength() {
        return bytes;
    }
}
