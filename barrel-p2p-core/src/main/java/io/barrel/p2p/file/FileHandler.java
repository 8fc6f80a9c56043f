package io.barrel.p2p.file;

/**
 * Receives files that other nodes send. Called on threads of the node that handle streams, for several files
 * concurrently.
 */
@FunctionalInterface
public interface FileHandler {

    /**
     * Handles a file that has arrived completely. It may block, for less than an hour: after that the sender does not
     * wait any more. If the file is still there when this method returns, it is deleted: move or copy it.
     *
     * @throws Exception logged as a warning, and makes {@link FileTransfer#send} fail at the other node with a
     *     {@link ReceiverFailedException}
     */
    void onFile(ReceivedFile file) throws Exception;
}
