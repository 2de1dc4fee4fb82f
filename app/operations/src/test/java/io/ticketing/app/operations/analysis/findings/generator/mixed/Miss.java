package io.ticketing.app.operations.analysis.findings.generator.mixed;

/** The ways in which a mixed run can go wrong. Some fail the test at once, and the others are counted. */
enum Miss {
    GREEN_DURING_HARM(true),
    REMOVES_MARKER(true),
    UNSEATS_LEADER(true),
    RELEASES_HEALTHY_HOLDER(true),
    /** This is a fault of the generator, and not of the diagnosis. */
    HARM_WITHOUT_DISTURBANCE(true),
    /** Such a release may be the way out, as in a deadlock. */
    RELEASES_WORKING_HOLDER_IN_TROUBLE(false),
    /** A leader died after a failover, and had sent the new server nothing. Its events equal those of a healthy run. */
    GREEN_WITHOUT_EVIDENCE(false),
    WRONG_CAUSE(false),
    WARNING_IN_HEALTHY_RUN(false),
    WARNING_BEFORE_DISTURBANCE(false),
    /** During a disturbance or an outage, a warning named only applications that nothing had struck. */
    WARNING_ABOUT_BYSTANDER(false);

    final boolean isForbidden;

    Miss(boolean isForbidden) {
        this.isForbidden = isForbidden;
    }
}
