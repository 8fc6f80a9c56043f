package io.barrel.p2p.spring.boot.internal.endpoint;

import org.springframework.boot.actuate.endpoint.OperationResponseBody;

/**
 * Why an operation was refused or failed.
 *
 * @param error a machine-readable code, such as {@code unknown_node}
 * @param reason a human-readable message
 */
public record FailureDescriptor(String error, String reason) implements OperationResponseBody {}
