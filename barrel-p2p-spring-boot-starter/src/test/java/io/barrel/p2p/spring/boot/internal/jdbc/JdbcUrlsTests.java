package io.barrel.p2p.spring.boot.internal.jdbc;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class JdbcUrlsTests {

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            jdbc:postgresql://db/shop                                     | [db]
            jdbc:postgresql://a:5432,[::1]:5433/shop?password=x@y//z      | [a, [::1]]
            jdbc:postgresql:shop                                          | []
            jdbc:postgresql:///shop                                       | []
            jdbc:mysql:loadbalance://me:secret@a:3306,b/shop              | [a, b]
            jdbc:mysql://address=(host=a)(port=1),(host=b,port=2)/shop    | [a, b]
            jdbc:mysql://:3306/shop                                       | []
            jdbc:mariadb://localhost?user=me                              | [localhost]
            jdbc:h2:tcp://db:9092/~/shop;AUTO_RECONNECT=TRUE              | [db]
            jdbc:h2:file://srv/shop                                       | []
            jdbc:h2:mem:shop                                              | []
            """)
    void hostsAreFound(String url, String hosts) {
        assertThat(JdbcUrls.hosts(url)).hasToString(hosts);
    }
}
