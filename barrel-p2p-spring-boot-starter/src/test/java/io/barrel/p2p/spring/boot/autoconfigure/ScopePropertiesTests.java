package io.barrel.p2p.spring.boot.autoconfigure;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.barrel.p2p.error.InvalidConfigurationException;
import io.barrel.p2p.scope.Scope;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class ScopePropertiesTests {

    @ParameterizedTest
    @ValueSource(strings = {"application", "APPLICATION", " application ", "\"application\""})
    void applicationMeansItsName(String written) {
        assertThat(new ScopeProperties(written).config("orders ")).isEqualTo(Scope.of("orders", "orders"));
    }

    @Test
    void anyOtherWordIsTheScopeItself() {
        assertThat(new ScopeProperties("shop").config("orders")).isEqualTo(Scope.of("orders", "shop"));
        assertThat(new ScopeProperties("shop").config(null)).isEqualTo(Scope.of(null, "shop"));
    }

    @Test
    void withoutItNamesAreClusterWide() {
        assertThat(new ScopeProperties(null).config("orders")).isEqualTo(Scope.of("orders", null));
        assertThat(new ScopeProperties("").config("")).isEqualTo(Scope.NONE);
    }

    @Test
    void applicationWithoutANameCannotBeTheScope() {
        assertThatThrownBy(() -> new ScopeProperties("application").config(" "))
                .isInstanceOf(InvalidConfigurationException.class)
                .hasMessageContaining("set spring.application.name");
    }

    @Test
    void scopeThatIsTooLongIsRefused() {
        assertThatThrownBy(() -> new ScopeProperties("x".repeat(101)).config("orders"))
                .isInstanceOf(InvalidConfigurationException.class)
                .hasMessageContaining("1 to 100 characters");
    }

    @Test
    void everyNameOfAnApplicationIsAcceptedAndStaysApartFromOthers() {
        String name = "a\tb" + "x".repeat(200);
        ScopeProperties properties = new ScopeProperties("application");

        assertThat(properties.config(name + "1").shares(properties.config(name + "2")))
                .isFalse();
    }
}
