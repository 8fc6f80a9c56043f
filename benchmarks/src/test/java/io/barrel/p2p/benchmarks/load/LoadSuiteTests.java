package io.barrel.p2p.benchmarks.load;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** That both processes run and count right, with a load that no node notices. */
@Tag("pre-release")
class LoadSuiteTests {

    @Test
    void rowReportsHowTheLoadEnded() throws IOException, InterruptedException {
        assertThat(LoadSuite.row(Loads.MANY_ADDRESSES, 2))
                .startsWith("| Requests of 1 MiB at once, one address each | 2 | 2 answered |");
    }

    @Test
    void endpointIsInTheProcessThatIsCalled() throws IOException, InterruptedException {
        assertThat(LoadSuite.row(EndpointLoads.BODY, 2)).contains("| 2 | 413, 413 |");
    }
}
