package io.barrel.p2p.spring.boot.jdbc;

import java.util.concurrent.atomic.AtomicInteger;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.jdbc.datasource.DriverManagerDataSource;

/** A user of a {@link TestDatabase} other than MariaDB, which runs without accounts. */
public record Login(String name, String url, JdbcTemplate administrator) {

    private static final AtomicInteger count = new AtomicInteger();

    /** Creates a user without privileges in the database at the administrator's URL. */
    public static Login create(String url) {
        String name = "login" + count.incrementAndGet();
        JdbcTemplate administrator = new JdbcTemplate(new DriverManagerDataSource(url));
        boolean h2 = url.startsWith("jdbc:h2:");
        administrator.execute("create user " + name + (h2 ? " password ''" : ""));
        // In H2, only an administrator may repeat the settings of the URL.
        String own = h2
                ? url.substring(0, url.indexOf(';')) + ";USER=" + name
                : url.replaceFirst("user=\\w+", "user=" + name);
        return new Login(name, own, administrator);
    }

    public void grant(String privileges, String table) {
        administrator.execute("grant " + privileges + " on " + table + " to " + name);
    }

    public void revoke(String privileges, String table) {
        administrator.execute("revoke " + privileges + " on " + table + " from " + name);
    }
}
