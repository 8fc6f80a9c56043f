package io.barrel.p2p.spring.boot.test;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.springframework.beans.factory.DisposableBean;
import org.springframework.util.FileSystemUtils;

/** The data directory for a test application's node. It is deleted with the context, after the node has stopped. */
final class TestDirectory implements DisposableBean {

    private final Path path;

    TestDirectory() throws IOException {
        path = Files.createTempDirectory("barrel-p2p-test");
    }

    Path path() {
        return path;
    }

    @Override
    public void destroy() throws IOException {
        FileSystemUtils.deleteRecursively(path);
    }
}
