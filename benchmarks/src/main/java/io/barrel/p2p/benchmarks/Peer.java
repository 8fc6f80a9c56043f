package io.barrel.p2p.benchmarks;

import io.barrel.p2p.BarrelP2p;
import io.barrel.p2p.benchmarks.raw.RawServer;
import io.barrel.p2p.messaging.MessageHandler;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.file.Path;

/**
 * The other process, with the nodes and the raw server that are called. Prints one line on standard output with their
 * ports and contacts. Ends when its standard input is closed, which also happens when the process that started it ends.
 */
public final class Peer {

    private Peer() {}

    /**
     * The ports and contacts at which the other process listens.
     *
     * @param rawPort port of the raw server
     * @param called contact of {@link Nodes#CALLED}
     * @param door contact of {@link Nodes#DOOR}
     */
    record Ready(int rawPort, String called, String door) {

        static Ready parse(String line) {
            String[] words = line.split(" ", -1);
            if (words.length != 3) {
                throw new IllegalStateException("Unexpected output of the other process: " + line);
            }
            return new Ready(Integer.parseInt(words[0]), words[1], words[2]);
        }

        String format() {
            return rawPort + " " + called + " " + door;
        }
    }

    /**
     * Runs until standard input ends.
     *
     * @param arguments the directory in which data directories are created, and the nodes' {@link Codec}
     */
    public static void main(String[] arguments) throws IOException {
        Path base = Path.of(arguments[0]);
        Codec codec = Codec.valueOf(arguments[1]);
        Tally tally = new Tally();
        try (RawServer raw = new RawServer(tally::count, tally::answer);
                BarrelP2p called = Nodes.startCalled(Nodes.configuration(Nodes.CALLED, base), codec);
                BarrelP2p door = Nodes.startCalled(Nodes.configuration(Nodes.DOOR, base), codec)) {
            called.messaging()
                    .handle(MemberSide.ADDRESS, MessageHandler.replying(message -> MemberSide.startCluster(base)));
            System.out.println(new Ready(raw.port(), Nodes.contact(called), Nodes.contact(door)).format());
            System.in.transferTo(OutputStream.nullOutputStream());
        }
    }
}
