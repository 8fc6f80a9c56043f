package io.barrel.p2p.spring.boot.actuate;

import jakarta.servlet.Filter;
import jakarta.servlet.FilterChain;
import jakarta.servlet.ServletException;
import jakarta.servlet.ServletRequest;
import jakarta.servlet.ServletResponse;
import jakarta.servlet.http.HttpServletRequest;
import java.io.IOException;
import org.springframework.boot.web.servlet.FilterRegistrationBean;
import org.springframework.core.PriorityOrdered;

/** Stamps every write, whatever its path, so it need not know where the endpoint is. It changes and refuses nothing. */
record ServletStampFilter(CrossSiteRule rule, WriteStamps stamps) implements Filter {

    @Override
    public void doFilter(ServletRequest request, ServletResponse response, FilterChain chain)
            throws IOException, ServletException {
        if (!(request instanceof HttpServletRequest http) || !RequestRules.isWrite(http.getMethod())) {
            chain.doFilter(request, response);
            return;
        }
        stamps.stampThread(rule.judge(http.getMethod(), http::getHeader));
        try {
            chain.doFilter(request, response);
        } finally {
            stamps.clearThread();
        }
    }

    /** Comes before all other filters, which may change the method, forward the request or be Jersey. */
    static final class Registration extends FilterRegistrationBean<ServletStampFilter> implements PriorityOrdered {

        Registration(ServletStampFilter filter) {
            super(filter);
            setOrder(HIGHEST_PRECEDENCE);
        }
    }
}
