package io.barrel.p2p.spring.boot.internal.support;

import tools.jackson.core.JsonGenerator;
import tools.jackson.databind.DatabindException;

/** An object is not written, because its class loses state in JSON. The message names only the class and its fields. */
public final class LostStateException extends DatabindException {

    private static final long serialVersionUID = 1L;

    public LostStateException(JsonGenerator json, String reason) {
        super(json, reason);
    }
}
