package io.ticketing.wire;

import io.netty.handler.codec.DecoderException;
import io.ticketing.problem.Problem;

/** Thrown when the peer violates the protocol. The connection cannot be used any more. */
public class ProtocolException extends DecoderException implements Problem.Carrier {
    private static final long serialVersionUID = 1L;

    private final Problem problem;

    /** Creates an exception for an error that describes what was received. */
    public ProtocolException(Problem problem) {
        super(problem.toString());
        this.problem = problem;
    }

    @Override
    public Problem problem() {
        return problem;
    }

    /** Omits the stack trace, because this exception is expected whenever the peer is another kind of service. */
    @Override
    public synchronized Throwable fillInStackTrace() {
        return this;
    }
}
