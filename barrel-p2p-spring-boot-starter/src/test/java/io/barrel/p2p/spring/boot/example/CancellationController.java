package io.barrel.p2p.spring.boot.example;

import io.barrel.p2p.spring.boot.service.P2pClients;
import java.security.Principal;
import org.springframework.security.access.prepost.PreAuthorize;
import org.springframework.web.bind.annotation.PathVariable;
import org.springframework.web.bind.annotation.PostMapping;
import org.springframework.web.bind.annotation.RestController;

@RestController
class CancellationController {

    private final Orders orders;

    CancellationController(P2pClients clients) {
        orders = clients.client(Orders.class, "orders");
    }

    @PostMapping("/orders/{order}/cancellation")
    @PreAuthorize("hasRole('ADMIN')")
    String cancel(@PathVariable String order, Principal user) {
        return orders.cancel(order, user.getName());
    }

    interface Orders {

        String cancel(String order, String user);
    }
}
