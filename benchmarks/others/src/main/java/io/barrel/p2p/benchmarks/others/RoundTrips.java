package io.barrel.p2p.benchmarks.others;

import io.barrel.p2p.benchmarks.Jvm;
import io.barrel.p2p.benchmarks.Samples;
import io.barrel.p2p.benchmarks.Workload.Figure;
import java.io.IOException;
import java.net.DatagramPacket;
import java.net.DatagramSocket;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.util.List;

/** Measures what each {@link Delay} amounts to, with one byte over plain sockets between hosts 0 and 1. */
public final class RoundTrips {

    private static final int COUNT = 101;
    private static final int PORT = 6_000;
    private static final int TIMEOUT_MILLIS = 10_000;

    private RoundTrips() {}

    static void measure(Network network, Children children, Results.Column results) throws IOException {
        try (Child echo = start(0, children);
                Child sender = start(1, children)) {
            List.of(echo, sender).forEach(child -> child.ask("bound"));
            for (Delay delay : Delay.CHOSEN) {
                network.set(delay);
                for (String protocol : List.of("TCP", "UDP")) {
                    echo.tell(protocol);
                    results.add(
                            new Figure(delay.title() + ", " + protocol, "ms"),
                            Results.millis(Long.parseLong(sender.ask(protocol))));
                    echo.hear();
                }
            }
        }
        network.set(Delay.NONE);
    }

    private static Child start(int host, Children children) throws IOException {
        return children.start(Network.on(host, Jvm.of(RoundTrips.class, List.of(), List.of(Integer.toString(host)))));
    }

    /** The argument is the host. Answers the name of a protocol with the median round trip in nanoseconds. */
    public static void main(String[] arguments) throws IOException {
        int host = Integer.parseInt(arguments[0]);
        InetAddress other = Network.address(1 - host).getAddress();
        DatagramPacket packet = new DatagramPacket(new byte[1], 1, other, PORT);
        try (ServerSocket server = new ServerSocket(PORT);
                DatagramSocket udp = new DatagramSocket(PORT)) {
            udp.setSoTimeout(TIMEOUT_MILLIS);
            Worker.run(() -> request -> switch (request) {
                case "bound" -> "";
                case "UDP" -> median(host, () -> udp.send(packet), () -> udp.receive(packet));
                case "TCP" -> {
                    try (Socket tcp = host == 0 ? server.accept() : new Socket(other, PORT)) {
                        tcp.setSoTimeout(TIMEOUT_MILLIS);
                        yield median(
                                host,
                                () -> tcp.getOutputStream().write(0),
                                () -> tcp.getInputStream().skipNBytes(1));
                    }
                }
                default -> throw new IllegalArgumentException("not a request: " + request);
            });
        }
    }

    private static String median(int host, Action send, Action receive) throws IOException {
        Samples samples = new Samples();
        for (int i = 0; i < COUNT; i++) {
            long begun = System.nanoTime();
            (host == 0 ? receive : send).run();
            (host == 0 ? send : receive).run();
            samples.add(System.nanoTime() - begun);
        }
        return Long.toString(samples.percentile(0.5));
    }
}
