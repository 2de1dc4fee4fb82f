package io.ticketing.client;

import io.ticketing.problem.Problem;
import io.ticketing.protocol.KeySet;
import io.ticketing.wire.v03.WireLimits;
import java.util.Optional;

/** Checks a request against the limits of the wire protocol before the request is sent. See {@code docs/wire.md}. */
final class RequestRules {
    private static final int MAX_WAIT_SECONDS_04 = io.ticketing.wire.v04.WireLimits.MAX_WAIT_SECONDS;
    private static final int MAX_LEASE_SECONDS_04 = io.ticketing.wire.v04.WireLimits.MAX_LEASE_SECONDS;

    private RequestRules() {}

    /**
     * Checks the request against the limits of wire protocol 0.3, which are wider than those of 0.4. This check
     * therefore works before the server's version is known.
     */
    static Optional<Refusal> validate(AcquireRequest request) {
        return validate(request, WireLimits.MAX_SECONDS, WireLimits.MAX_SECONDS);
    }

    static Optional<Refusal> validateFor04(AcquireRequest request) {
        return validate(request, MAX_WAIT_SECONDS_04, MAX_LEASE_SECONDS_04);
    }

    private static Optional<Refusal> validate(AcquireRequest request, int maxWaitSeconds, int maxLeaseSeconds) {
        if (request.waitSeconds() < 0 || request.waitSeconds() > maxWaitSeconds) {
            return bad(Problem.of("rule.wait", maxWaitSeconds, request.waitSeconds()));
        }
        if (request.leaseSeconds() < 1 || request.leaseSeconds() > maxLeaseSeconds) {
            return bad(Problem.of("rule.lease", maxLeaseSeconds, request.leaseSeconds()));
        }
        return Optional.empty();
    }

    static Optional<Refusal> validateFor04(ReleaseRequest request) {
        return request.fencingToken() == 0 ? bad(Problem.of("rule.token")) : Optional.empty();
    }

    static Optional<Refusal> validateFor03(KeySet keys) {
        return keys.isSingle() ? Optional.empty() : bad(Problem.of("rule.set"));
    }

    static Optional<Refusal> ownerInUse(PendingAcquire acquire) {
        return Optional.of(new Refusal(Refusal.Reason.OWNER_IN_USE, Problem.of("owner.used", acquire.key())));
    }

    private static Optional<Refusal> bad(Problem problem) {
        return Optional.of(new Refusal(Refusal.Reason.BAD_REQUEST, problem));
    }
}
