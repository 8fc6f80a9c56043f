package io.barrel.p2p.spring.boot.jdbc;

import java.lang.annotation.Documented;
import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;
import org.springframework.beans.factory.annotation.Qualifier;

/**
 * Qualifies the {@code PlatformTransactionManager} bean for {@code exactlyOnce} methods that are not
 * {@code @Transactional}. It must manage the {@linkplain P2pDataSource cluster's data source}, and need not be a
 * default candidate.
 */
@Target({ElementType.FIELD, ElementType.METHOD, ElementType.PARAMETER, ElementType.TYPE})
@Retention(RetentionPolicy.RUNTIME)
@Documented
@Qualifier
public @interface P2pTransactionManager {}
