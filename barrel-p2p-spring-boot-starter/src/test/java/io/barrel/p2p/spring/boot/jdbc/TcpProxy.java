package io.barrel.p2p.spring.boot.jdbc;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.util.HashSet;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** The network between an application and a database server on loopback, which a test can break. Thread-safe. */
public final class TcpProxy implements AutoCloseable {

    private static final Logger log = LoggerFactory.getLogger(TcpProxy.class);
    private static final Pattern PORT = Pattern.compile("(?<=//127\\.0\\.0\\.1:)\\d+");

    private enum Mode {
        FORWARD,
        REFUSE,
        BLACKHOLE
    }

    private final ServerSocket listener;
    private volatile int target;
    private final String url;
    private final Set<Socket> sockets = new HashSet<>();
    private Mode mode = Mode.FORWARD;

    private TcpProxy(String direct) throws IOException {
        Matcher port = port(direct);
        this.target = Integer.parseInt(port.group());
        this.listener = new ServerSocket(0, 128, InetAddress.getLoopbackAddress());
        this.url = port.replaceFirst(String.valueOf(listener.getLocalPort()));
    }

    private static Matcher port(String url) {
        Matcher port = PORT.matcher(url);
        if (!port.find()) {
            throw new IllegalArgumentException("Not the URL of a server on 127.0.0.1: " + url);
        }
        return port;
    }

    /** Starts one that forwards to the server of a JDBC URL. */
    public static TcpProxy to(String url) {
        try {
            TcpProxy proxy = new TcpProxy(url);
            inBackground(proxy::accept);
            return proxy;
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** The JDBC URL that leads to the same database through this proxy. */
    public String url() {
        return url;
    }

    /** Leads new connections to the server of another URL, as a change in DNS does. Open ones stay where they are. */
    public void redirect(String direct) {
        target = Integer.parseInt(port(direct).group());
    }

    /** Forwards, also what {@link #blackhole()} held back, as TCP does when a partition heals. */
    public void forward() {
        enter(Mode.FORWARD);
    }

    /** Closes all connections, and each new one at once: the server is down. */
    public synchronized void refuse() {
        enter(Mode.REFUSE);
        Set.copyOf(sockets).forEach(this::drop);
    }

    /** Lets nothing through in either direction, not even the end of a connection: the server hangs. */
    public void blackhole() {
        enter(Mode.BLACKHOLE);
    }

    @Override
    public void close() {
        refuse();
        try {
            listener.close();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private synchronized void enter(Mode next) {
        mode = next;
        notifyAll();
    }

    /** Waits for the end of a blackhole, and tells whether traffic passes then. */
    private synchronized boolean passes() {
        try {
            while (mode == Mode.BLACKHOLE) {
                wait();
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
        return mode == Mode.FORWARD;
    }

    private void accept() {
        try {
            while (!listener.isClosed()) {
                Socket client = register(listener.accept());
                inBackground(() -> connect(client));
            }
        } catch (IOException e) {
            log.debug("The proxy accepts no more connections", e);
        }
    }

    private void connect(Socket client) {
        try {
            if (passes()) {
                Socket server = register(new Socket(InetAddress.getLoopbackAddress(), target));
                inBackground(() -> copy(server, client));
                copy(client, server);
            }
        } catch (IOException e) {
            log.debug("The server is down", e);
        }
        drop(client);
    }

    private void copy(Socket from, Socket to) {
        byte[] buffer = new byte[16_384];
        try {
            to.setTcpNoDelay(true);
            int length;
            while ((length = from.getInputStream().read(buffer)) >= 0 && passes()) {
                to.getOutputStream().write(buffer, 0, length);
            }
        } catch (IOException e) {
            log.debug("A connection broke", e);
        }
        passes();
        drop(from);
        drop(to);
    }

    private synchronized Socket register(Socket socket) {
        sockets.add(socket);
        return socket;
    }

    private synchronized void drop(Socket socket) {
        sockets.remove(socket);
        try {
            socket.close();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private static void inBackground(Runnable work) {
        Thread thread = new Thread(work, "tcp-proxy");
        thread.setDaemon(true);
        thread.start();
    }
}
