package org.example.host;

import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.context.annotation.Import;

/** Each habit has a path that shows its effect. */
@EnableAutoConfiguration
@Import({RawFactoryBean.class, ServiceAdvice.class, EarlyLookup.class, EarlyBinding.class, Binders.class})
public class HostApplication {}
