package com.example.bank;

import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.util.List;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.atomic.AtomicInteger;

/** A TCP proxy that gives each connection to the next instance. */
final class Balancer implements Site, AutoCloseable {

    private final ServerSocket listener = new ServerSocket(0, 0, InetAddress.getByName("127.0.0.1"));
    private final ExecutorService threads = Executors.newCachedThreadPool();
    private final AtomicInteger connections = new AtomicInteger();

    Balancer(List<Instance> instances) throws IOException {
        threads.submit(() -> {
            while (true) {
                Socket client = listener.accept();
                Instance next = instances.get(connections.getAndIncrement() % instances.size());
                Socket server = new Socket(listener.getInetAddress(), next.port());
                threads.submit(() -> pipe(client, server));
                threads.submit(() -> pipe(server, client));
            }
        });
    }

    private static long pipe(Socket from, Socket to) throws IOException {
        try (from; to) {
            return from.getInputStream().transferTo(to.getOutputStream());
        }
    }

    int connections() {
        return connections.get();
    }

    @Override
    public int port() {
        return listener.getLocalPort();
    }

    @Override
    public void close() throws IOException {
        listener.close();
        threads.shutdown();
    }
}
