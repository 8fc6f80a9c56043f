package io.barrel.p2p.spring.boot.internal.jdbc;

import io.barrel.p2p.spring.boot.jdbc.TestDatabase;
import org.junit.jupiter.api.Nested;

/** Missing keys in H2, which has settings for the case of names. */
class TableKeysH2Tests {

    @Nested
    class UpperCase extends TableKeysContract {

        @Override
        String newDatabase() {
            return TestDatabase.H2.newDatabase();
        }
    }

    @Nested
    class LowerCase extends TableKeysContract {

        @Override
        String newDatabase() {
            return TestDatabase.H2.newDatabase() + ";MODE=PostgreSQL;DATABASE_TO_LOWER=TRUE";
        }
    }
}
