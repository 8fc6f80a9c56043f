package io.barrel.p2p.example;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.barrel.p2p.BarrelP2p;
import io.barrel.p2p.BarrelP2pConfig;
import io.barrel.p2p.discovery.FileDiscovery;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.nio.file.Path;
import java.util.List;

public class Chat {

    public static void main(String[] args) throws IOException {
        BarrelP2pConfig config = BarrelP2pConfig.builder()
                .dataDir(Path.of(args[0]))
                .discovery(List.of(new FileDiscovery(Path.of("contacts"))))
                .build();

        try (BarrelP2p node = BarrelP2p.create(config)) {
            node.subscribe(event -> System.out.println(event));
            node.gossip()
                    .subscribe(
                            "chat",
                            said -> System.out.println(said.origin() + " says " + UTF_8.decode(said.payload())));
            node.start();

            BufferedReader typed = new BufferedReader(new InputStreamReader(System.in, UTF_8));
            for (String line = typed.readLine(); line != null; line = typed.readLine()) {
                node.gossip().publish("chat", UTF_8.encode(line));
            }
        }
    }
}
