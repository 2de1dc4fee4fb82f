package io.ticketing.app.operations.state;

import io.ticketing.protocol.HostPort;
import java.util.Optional;

/**
 * How one of the operator's requests came about. This record is immutable.
 *
 * @param isOwnerTyped whether the operator typed the owner, which may then be another client's too
 * @param node the only node that may get the request; empty if the client looks for the leader
 * @param firstId the id of the acquire that first took the lock which this request keeps or releases, or else the
 *     request's own id
 * @param replacedToken the token of the old lock if this is the acquire or the release of a handover, and otherwise 0
 * @param auditId the id in the audit file if the request was recalled from there, and otherwise empty
 * @param isCommand whether a command sends the request, so that no console may take its lock over
 * @param actor the name under which a teacher has sent the request, and otherwise empty
 */
public record RequestOrigin(
        boolean isOwnerTyped,
        Optional<HostPort> node,
        long firstId,
        long replacedToken,
        String auditId,
        boolean isCommand,
        String actor) {
    static RequestOrigin of(long id) {
        return new RequestOrigin(false, Optional.empty(), id, 0, "", false, "");
    }

    public RequestOrigin withTypedOwner(boolean isTyped) {
        return new RequestOrigin(isTyped, node, firstId, replacedToken, auditId, isCommand, actor);
    }

    public RequestOrigin withNode(Optional<HostPort> chosen) {
        return new RequestOrigin(isOwnerTyped, chosen, firstId, replacedToken, auditId, isCommand, actor);
    }

    /** Returns the origin of a request that releases this lock. */
    public RequestOrigin releasing(RequestEntry lock) {
        return new RequestOrigin(
                isOwnerTyped,
                node,
                lock.origin().firstId(),
                replacedToken,
                auditId,
                isCommand,
                lock.origin().actor());
    }

    /** Returns the origin of a request that takes part in replacing this lock. */
    public RequestOrigin replacing(RequestEntry lock) {
        return new RequestOrigin(
                isOwnerTyped, node, lock.origin().firstId(), lock.fencingToken(), auditId, isCommand, actor);
    }

    public RequestOrigin recalledAs(String id) {
        return new RequestOrigin(isOwnerTyped, node, firstId, replacedToken, id, isCommand, actor);
    }

    public RequestOrigin inCommand() {
        return new RequestOrigin(isOwnerTyped, node, firstId, replacedToken, auditId, true, actor);
    }

    public RequestOrigin asActor(String name) {
        return new RequestOrigin(isOwnerTyped, node, firstId, replacedToken, auditId, isCommand, name);
    }

    /** Returns whether the request is part of a demonstration. Its lock protects no work, so nobody is warned of its end. */
    public boolean isByActor() {
        return !actor.isEmpty();
    }

    public boolean isRecalled() {
        return !auditId.isEmpty();
    }

    public boolean isHandover() {
        return replacedToken != 0;
    }
}
