package io.barrel.p2p.spring.boot.actuate;

import static org.assertj.core.api.Assertions.assertThat;
import static org.mockito.Mockito.mock;

import io.barrel.p2p.BarrelP2p;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.springframework.boot.actuate.endpoint.Access;
import org.springframework.mock.web.MockFilterChain;
import org.springframework.mock.web.MockHttpServletRequest;
import org.springframework.mock.web.MockHttpServletResponse;

/** Only the endpoint has the limit, wherever Spring MVC and Actuator are. */
class BodyLimitTests {

    @ParameterizedTest
    @CsvSource({
        "/actuator/p2p, /actuator/p2p/maps/flags, , 413",
        "/actuator/p2p, /app, /actuator/p2p/maps/flags, 413",
        "/actuator/p2p, /upload/actuator/p2p/x, , 200",
        "/p2p, /p2p/maps/flags, , 413",
        "/p2p, /api/p2p/pictures, , 200",
        "/p2p, /app, /api/p2p/pictures, 200",
        ", /p2p/maps/flags, , 200",
    })
    void largeBody(String endpoint, String servlet, String info, int status) throws Exception {
        MockHttpServletRequest request = new MockHttpServletRequest("POST", servlet);
        request.setServletPath(servlet);
        request.setPathInfo(info);
        request.setContent(new byte[RequestRules.MAX_BYTES + 1]);
        MockHttpServletResponse response = new MockHttpServletResponse();
        MockFilterChain chain = new MockFilterChain();
        RequestRules rules = new RequestRules(new TargetNode(mock(BarrelP2p.class)), Access.UNRESTRICTED);
        new ServletEndpointFilter(new ServletEndpointPath(() -> endpoint, null), () -> rules, new Uploads(), null)
                .doFilter(request, response, chain);
        assertThat(response.getStatus()).isEqualTo(status);
        assertThat(chain.getRequest() == null).isEqualTo(status == 413);
    }
}
