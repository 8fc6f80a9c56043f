package io.barrel.p2p.spring.boot.example;

import io.barrel.p2p.file.FileTransfer;
import io.barrel.p2p.wire.NodeId;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.springframework.beans.factory.annotation.Value;
import org.springframework.core.io.Resource;
import org.springframework.stereotype.Component;

@Component
class Photos {

    private static final long MAX_BYTES = 100_000_000;

    private final FileTransfer files;

    Photos(FileTransfer files, @Value("${shop.photos}") Path directory) {
        this.files = files;
        files.accept(
                "photos",
                directory.resolve("incoming"),
                MAX_BYTES,
                photo -> Files.move(
                        photo.path(),
                        Files.createTempDirectory(directory, "photo").resolve("content")));
    }

    void send(NodeId to, String name, Resource photo) throws IOException {
        files.send(to, "photos", name, photo::getInputStream);
    }
}
