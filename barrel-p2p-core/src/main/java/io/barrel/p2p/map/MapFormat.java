package io.barrel.p2p.map;

import java.nio.ByteBuffer;
import java.nio.charset.CharacterCodingException;
import java.nio.charset.StandardCharsets;

/**
 * Serializes and deserializes keys or values. Must be the same on all nodes. Called by several threads concurrently.
 */
public interface MapFormat<T> {

    /** Text as UTF-8. */
    MapFormat<String> TEXT = new MapFormat<>() {

        @Override
        public ByteBuffer write(String text) {
            return StandardCharsets.UTF_8.encode(text);
        }

        @Override
        public String read(ByteBuffer bytes) throws CharacterCodingException {
            return StandardCharsets.UTF_8.newDecoder().decode(bytes).toString();
        }
    };

    /**
     * Bytes as they are. Arrays are not equal to each other, so they are of no use as keys of a {@link
     * ReplicatedMap#snapshot}.
     */
    MapFormat<byte[]> BYTES = new MapFormat<>() {

        @Override
        public ByteBuffer write(byte[] bytes) {
            return ByteBuffer.wrap(bytes);
        }

        @Override
        public byte[] read(ByteBuffer bytes) {
            byte[] read = new byte[bytes.remaining()];
            bytes.get(read);
            return read;
        }
    };

    /**
     * Serializes an object. A {@code put} reads the bytes back, and is refused if that fails. Equal keys may give
     * different bytes only if they are still equal when read back.
     *
     * @return the bytes from position to limit; they are copied
     * @throws Exception if that is not possible
     */
    ByteBuffer write(T object) throws Exception;

    /**
     * Deserializes an object that any node may have written, also one with another version of the program.
     * The result must depend only on the bytes, because {@link ReplicatedMap#get} may cache an immutable one.
     *
     * @param bytes read-only, from position to limit
     * @throws Exception if that is not possible: the entry is kept, and {@link ReplicatedMap#get} throws for it
     */
    T read(ByteBuffer bytes) throws Exception;
}
