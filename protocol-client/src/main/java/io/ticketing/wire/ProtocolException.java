package io.ticketing.wire;

import io.netty.handler.codec.DecoderException;
import io.ticketing.problem.Problem;

/** The peer does not speak the wire that it should; the connection is of no more use. */
public class ProtocolException extends DecoderException implements Problem.Carrier {
    private static final long serialVersionUID = 1L;

    private final Problem problem;

    /** With what was seen. */
    public ProtocolException(Problem problem) {
        super(problem.toString());
        this.problem = problem;
    }

    /** With words that have no code. */
    public ProtocolException(String sentence) {
        this(Problem.verbatim(sentence));
    }

    @Override
    public Problem problem() {
        return problem;
    }

    /** Expected from any other service, so it carries no stack trace. */
    @Override
    public synchronized Throwable fillInStackTrace() {
        return this;
    }
}
