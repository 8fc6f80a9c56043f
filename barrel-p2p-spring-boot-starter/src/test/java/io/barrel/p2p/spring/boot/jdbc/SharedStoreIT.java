package io.barrel.p2p.spring.boot.jdbc;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedClass;
import org.junit.jupiter.params.provider.EnumSource;

@ParameterizedClass
@EnumSource(names = "H2", mode = EnumSource.Mode.EXCLUDE)
@Tag("extended")
class SharedStoreIT extends SharedStoreContract {

    private final TestDatabase database;

    SharedStoreIT(TestDatabase database) {
        this.database = database;
    }

    @Override
    String newDatabase() {
        return database.newDatabase();
    }
}
