package io.barrel.p2p.spring.boot.example.shop;

import static io.barrel.testsupport.Utf8.text;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.fail;

import io.barrel.p2p.spring.boot.method.PayloadConverter;
import io.barrel.p2p.spring.boot.method.PayloadWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.skyscreamer.jsonassert.JSONAssert;
import org.skyscreamer.jsonassert.JSONCompareMode;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.boot.test.context.SpringBootTest;

@SpringBootTest
class ReleasedPayloadsTests {

    private static final Path RELEASED = Path.of("src/test/resources/payloads");

    private final PayloadConverter reader;
    private final PayloadWriter writer;

    @Autowired
    ReleasedPayloadsTests(PayloadConverter reader, PayloadWriter writer) {
        this.reader = reader;
        this.writer = writer;
    }

    static Stream<Object> payloads() {
        Delivery delivery = new Delivery("tea", 40, List.of(Delivery.Size.SMALL));
        return Stream.of(delivery, new Receipt(Instant.EPOCH, delivery));
    }

    @ParameterizedTest
    @MethodSource("payloads")
    void nothingOfTheLastReleaseIsLost(Object payload) throws Exception {
        Class<?> type = payload.getClass();
        Path file = RELEASED.resolve(type.getSimpleName() + ".json");
        if (Files.notExists(file)) {
            Files.createDirectories(RELEASED);
            Files.writeString(file, text(writer.write(payload, type)));
            fail("Commit " + file + ", which has just been written");
        }
        String released = Files.readString(file);

        Object read = reader.convert(UTF_8.encode(released), type);

        JSONAssert.assertEquals(released, text(writer.write(read, type)), JSONCompareMode.LENIENT);
    }
}
