package io.ticketing.app.operations.analysis.findings.generator.mixed;

/** One call to acquire a key, as its caller experienced it. Times are seconds since the start of the run. */
final class Request {
    final double began;
    double ended = Double.POSITIVE_INFINITY;
    boolean hasFailed;

    Request(double began) {
        this.began = began;
    }
}
