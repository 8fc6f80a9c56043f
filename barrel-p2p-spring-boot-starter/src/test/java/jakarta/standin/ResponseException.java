package jakarta.standin;

/** Stands in for the exceptions of JAX-RS, each of which has a response of its own without {@code equals}. */
@SuppressWarnings("serial")
public class ResponseException extends RuntimeException {

    private final Response response;

    /** The status of a response. */
    public interface Response {

        int getStatus();
    }

    public ResponseException(String message) {
        this(message, 500);
    }

    public ResponseException(String message, int status) {
        super(message);
        this.response = () -> status;
    }

    public Response getResponse() {
        return response;
    }
}
