package io.ticketing.app.operations.analysis;

import io.ticketing.app.operations.analysis.account.ClientBalance;
import io.ticketing.app.operations.analysis.findings.Diagnosis;
import io.ticketing.app.operations.analysis.statistics.pattern.PatternSummary;
import io.ticketing.app.operations.output.export.ClockMapping;
import java.util.List;
import java.util.Set;

/**
 * What a command reports about a server at one moment. This record is immutable.
 *
 * @param diagnosis the findings, including the alarms of the user's thresholds
 * @param patterns the statistics of each key pattern, such as {@code user:*}, in no particular order
 * @param clients the account of each client, in no particular order
 * @param missing the statistics that are empty because of an internal error
 * @param at the moment, which is needed to convert the instants of the problems to times of day
 */
public record Assessment(
        Diagnosis diagnosis,
        List<PatternSummary> patterns,
        List<ClientBalance> clients,
        Set<Statistic> missing,
        ClockMapping at) {}
