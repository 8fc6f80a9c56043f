package io.barrel.p2p.spring.boot.example;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Path;
import java.util.Base64;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Runs the commands of docs/how-to/authentication.md. */
class AuthenticationPageTests {

    private static final String PAGE = "how-to/authentication.md";

    @Test
    void cookieOfThePageIsRandomAndLong(@TempDir Path directory) throws IOException, InterruptedException {
        String command = Page.of(PAGE).commands().get(0);
        Shell shell = new Shell(directory);

        assertThat(Base64.getDecoder().decode(shell.run(command).strip())).hasSize(32);
        assertThat(shell.run(command)).isNotEqualTo(shell.run(command));
    }
}
