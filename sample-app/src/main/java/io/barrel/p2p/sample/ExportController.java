package io.barrel.p2p.sample;

import io.barrel.p2p.claim.Fence;
import io.barrel.p2p.lock.LockNotAcquiredException;
import io.barrel.p2p.spring.boot.lock.P2pLock;
import io.barrel.p2p.spring.boot.lock.P2pLocks;
import io.github.bucket4j.BucketConfiguration;
import io.github.bucket4j.ConsumptionProbe;
import io.github.bucket4j.distributed.proxy.ProxyManager;
import java.time.Duration;
import org.springframework.http.HttpStatus;
import org.springframework.http.ProblemDetail;
import org.springframework.web.bind.annotation.ExceptionHandler;
import org.springframework.web.bind.annotation.PathVariable;
import org.springframework.web.bind.annotation.PutMapping;
import org.springframework.web.bind.annotation.RequestMapping;
import org.springframework.web.bind.annotation.RequestParam;
import org.springframework.web.bind.annotation.RestController;
import org.springframework.web.server.ResponseStatusException;

/** Runs one export of a name at a time, and at most ten a minute, whichever nodes get the requests. */
@RestController
@RequestMapping("/api/exports")
class ExportController {

    private static final BucketConfiguration LIMIT = BucketConfiguration.builder()
            .addLimit(limit -> limit.capacity(10).refillIntervally(10, Duration.ofMinutes(1)))
            .build();

    private final ProxyManager<String> buckets;

    record Export(String node, String fencingToken, long leftThisMinute) {}

    ExportController(ProxyManager<String> buckets) {
        this.buckets = buckets;
    }

    @PutMapping("/{name:\\w{1,40}}")
    @P2pLock(key = "'export:' + #name", waitFor = "2s")
    Export export(@PathVariable String name, @RequestParam(defaultValue = "0") int seconds)
            throws InterruptedException {
        ConsumptionProbe probe = buckets.getProxy("exports", () -> LIMIT).tryConsumeAndReturnRemaining(1);
        if (!probe.isConsumed()) {
            throw new ResponseStatusException(HttpStatus.TOO_MANY_REQUESTS);
        }
        Thread.sleep(Duration.ofSeconds(Math.clamp(seconds, 0, 30)));
        Fence fence = P2pLocks.current().fence();
        return new Export(fence.holder().value(), Long.toString(fence.term()), probe.getRemainingTokens());
    }

    @ExceptionHandler
    ProblemDetail notLocked(LockNotAcquiredException refused) {
        boolean isBusy = refused.reason() == LockNotAcquiredException.Reason.BUSY;
        return ProblemDetail.forStatusAndDetail(
                isBusy ? HttpStatus.CONFLICT : HttpStatus.SERVICE_UNAVAILABLE, String.valueOf(refused.getMessage()));
    }
}
