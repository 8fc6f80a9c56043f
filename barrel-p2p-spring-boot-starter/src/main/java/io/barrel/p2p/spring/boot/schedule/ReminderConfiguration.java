package io.barrel.p2p.spring.boot.schedule;

import io.barrel.p2p.BarrelP2p;
import io.barrel.p2p.internal.client.schedule.RemindersClient;
import io.barrel.p2p.schedule.Reminders;
import io.barrel.p2p.spring.boot.actuate.P2pEndpoint;
import io.barrel.p2p.spring.boot.internal.endpoint.OperationAudit;
import io.barrel.p2p.spring.boot.internal.outbox.ReminderOutbox;
import io.barrel.p2p.spring.boot.internal.outbox.TransactionalReminders;
import io.barrel.p2p.spring.boot.internal.support.HibernateFlush;
import io.barrel.p2p.spring.boot.internal.support.ThreadTransaction;
import io.barrel.p2p.spring.boot.internal.support.Transactions;
import io.barrel.p2p.spring.boot.method.PayloadConverter;
import io.barrel.p2p.spring.boot.method.PayloadWriter;
import org.springframework.beans.factory.ObjectProvider;
import org.springframework.beans.factory.config.BeanPostProcessor;
import org.springframework.beans.factory.config.ConfigurableListableBeanFactory;
import org.springframework.boot.autoconfigure.condition.ConditionalOnBean;
import org.springframework.boot.autoconfigure.condition.ConditionalOnClass;
import org.springframework.boot.autoconfigure.condition.ConditionalOnMissingBean;
import org.springframework.boot.autoconfigure.condition.SearchStrategy;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;
import org.springframework.context.annotation.ImportRuntimeHints;
import org.springframework.context.annotation.Lazy;
import org.springframework.core.annotation.Order;

/** Reminders, {@link ReminderListener} methods, and their section of the endpoint. */
@Configuration(proxyBeanMethods = false)
@ImportRuntimeHints(HibernateFlush.Hints.class)
public final class ReminderConfiguration {

    @Bean(destroyMethod = "")
    @ConditionalOnMissingBean
    Reminders p2pReminders(BarrelP2p node, ObjectProvider<ReminderOutbox> outbox) {
        Reminders reminders = node.reminders();
        reminders.recurrences(CronRecurrence.KIND, CronRecurrence::parse);
        return Transactions.areSupported() && reminders instanceof RemindersClient client
                ? new TransactionalReminders(client, outbox.getIfAvailable())
                : reminders;
    }

    @Bean
    @ConditionalOnClass(name = "org.springframework.transaction.ConfigurableTransactionManager")
    static BeanPostProcessor p2pTransactionPostProcessor() {
        return ThreadTransaction.postProcessor();
    }

    @Bean
    @Lazy
    @ConditionalOnMissingBean
    @ConditionalOnBean({PayloadConverter.class, PayloadWriter.class})
    P2pReminders p2pTypedReminders(
            Reminders reminders,
            PayloadWriter writer,
            PayloadConverter converter,
            ReminderListenerRegistrar listeners) {
        return new P2pReminders(reminders, writer, converter, listeners::payloadOf);
    }

    @Bean
    @ConditionalOnMissingBean(search = SearchStrategy.CURRENT)
    static ReminderListenerRegistrar p2pReminderListenerRegistrar(
            ConfigurableListableBeanFactory beans,
            ObjectProvider<Reminders> reminders,
            ObjectProvider<PayloadConverter> converter) {
        return new ReminderListenerRegistrar(beans, reminders::getObject, converter::getIfAvailable);
    }

    @Bean
    @Order(67)
    @ConditionalOnBean(P2pEndpoint.class)
    ReminderContributor p2pReminderContributor(BarrelP2p node, Reminders reminders, OperationAudit audit) {
        return new ReminderContributor(node, reminders, audit);
    }
}
