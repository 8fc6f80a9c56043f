package io.barrel.p2p.spring.boot.schedule;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;
import static org.mockito.ArgumentMatchers.any;
import static org.mockito.BDDMockito.given;
import static org.mockito.Mockito.mock;
import static org.mockito.Mockito.times;
import static org.mockito.Mockito.verify;

import io.barrel.p2p.schedule.Reminder;
import io.barrel.p2p.schedule.ReminderStatus;
import io.barrel.p2p.schedule.Reminders;
import io.barrel.p2p.spring.boot.method.PayloadConverter;
import io.barrel.p2p.spring.boot.method.PayloadWriter;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;
import org.junit.jupiter.api.Test;
import org.springframework.beans.BeanUtils;
import org.springframework.core.OverridingClassLoader;
import org.springframework.test.util.ReflectionTestUtils;

class P2pRemindersTests {

    private final Reminders reminders = mock();
    private final P2pReminders typed = new P2pReminders(
            reminders,
            (value, type) -> StandardCharsets.UTF_8.encode(String.valueOf(value)),
            (payload, type) -> {
                throw new IOException("no number");
            },
            topic -> Optional.empty());

    @Test
    void bufferCanBeReused() {
        given(reminders.schedule(any(), any(), any())).willReturn(CompletableFuture.completedStage(null));
        ByteBuffer payload = ByteBuffer.wrap(new byte[] {1, 2});
        Reminder tomorrow = Reminder.in(Duration.ofDays(1));
        typed.schedule("t", "a", tomorrow, payload);
        typed.schedule("t", "a", tomorrow, payload);
        verify(reminders, times(2)).schedule("t", "a", tomorrow.payload(new byte[] {1, 2}));
    }

    @Test
    void withoutSpringTxEverythingTakesEffectAtOnce() throws ClassNotFoundException {
        ClassLoader withoutTx = new OverridingClassLoader(getClass().getClassLoader()) {
            @Override
            protected boolean isEligibleForOverriding(String name) {
                return name.startsWith("io.barrel.p2p.spring.boot.schedule.")
                        || name.startsWith("io.barrel.p2p.spring.boot.internal.support.")
                        || name.startsWith("io.barrel.p2p.spring.boot.internal.outbox.");
            }

            @Override
            protected Class<?> loadClass(String name, boolean resolve) throws ClassNotFoundException {
                if (name.startsWith("org.springframework.transaction.")) {
                    throw new ClassNotFoundException(name);
                }
                return super.loadClass(name, resolve);
            }
        };
        Object isolated = BeanUtils.instantiateClass(
                withoutTx.loadClass(P2pReminders.class.getName()).getDeclaredConstructors()[0],
                reminders,
                mock(PayloadWriter.class),
                mock(PayloadConverter.class),
                (Function<String, Optional<?>>) topic -> Optional.empty());
        Reminder tomorrow = Reminder.in(Duration.ofDays(1));

        for (String suffix : List.of("", "AfterCommit")) {
            ReflectionTestUtils.invokeMethod(isolated, "schedule" + suffix, "t", "a", tomorrow, new byte[] {1});
            ReflectionTestUtils.invokeMethod(isolated, "cancel" + suffix, "t", "a");
        }

        verify(reminders, times(2)).schedule("t", "a", tomorrow.payload(new byte[] {1}));
        verify(reminders, times(2)).cancel("t", "a");
    }

    @Test
    void payloadIsReadWithItsType() {
        ReminderStatus reminder = mock();
        given(reminder.payload()).willAnswer(call -> StandardCharsets.UTF_8.encode("alice"));
        assertThat(typed.payload(reminder, String.class)).isEqualTo("alice");
        assertThatIllegalArgumentException()
                .isThrownBy(() -> typed.payload(reminder, Integer.class))
                .withMessageContaining("the reminder cannot be deserialized as java.lang.Integer");
    }
}
