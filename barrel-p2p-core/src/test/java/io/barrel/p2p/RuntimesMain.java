package io.barrel.p2p;

import io.barrel.p2p.error.NodeStartException;
import io.barrel.p2p.map.MapFormat;
import io.barrel.p2p.map.ReplicatedMap;
import io.netty.channel.epoll.Epoll;
import java.nio.file.Path;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;

/** A process of {@link RuntimesTests}: starts a node, adds a map entry, prints the outcome, and dies as if killed. */
final class RuntimesMain {

    static final String OUTCOME = "Outcome: ";

    private RuntimesMain() {}

    public static void main(String[] args) throws Exception {
        if (Boolean.getBoolean("nettyFirst")) {
            Epoll.isAvailable();
        }
        System.out.println(OUTCOME + run(Path.of(args[0])));
        Runtime.getRuntime().halt(0);
    }

    private static String run(Path data) throws Exception {
        BarrelP2p node = BarrelP2p.create(
                BarrelP2pConfig.builder().bindAddress("127.0.0.1").dataDir(data).build());
        try {
            node.start();
            ReplicatedMap<String, String> map = node.maps().map("m", MapFormat.TEXT, MapFormat.TEXT);
            map.put("key " + ProcessHandle.current().pid(), "value")
                    .toCompletableFuture()
                    .get(60, TimeUnit.SECONDS);
            return "entries=" + map.size() + " workdir=" + System.getProperty("io.netty.native.workdir") + " epoll="
                    + Epoll.isAvailable();
        } catch (NodeStartException e) {
            return e.kind() + " " + e.getMessage() + " " + e.remedy();
        } catch (ExecutionException e) {
            return "not written: " + e.getMessage();
        }
    }
}
