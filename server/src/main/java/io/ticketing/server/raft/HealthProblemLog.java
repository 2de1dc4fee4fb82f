package io.ticketing.server.raft;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Logs each health problem after it has lasted a few seconds, again every ten minutes, and when it ends. The delay
 * hides the brief problems of a normal start or election. This class is not thread-safe.
 */
final class HealthProblemLog {
    private static final Logger LOG = LoggerFactory.getLogger(HealthProblemLog.class);
    private static final long LASTING_NANOS = TimeUnit.SECONDS.toNanos(3);
    private static final long AGAIN_NANOS = TimeUnit.MINUTES.toNanos(10);

    private final Map<String, Long> dueNanos = new HashMap<>();
    private final Map<String, String> logged = new HashMap<>();

    void update(List<HealthProblem> findings, long nowNanos) {
        dueNanos.keySet()
                .retainAll(findings.stream().map(HealthProblem::subject).toList());
        for (String subject : List.copyOf(logged.keySet())) {
            if (!dueNanos.containsKey(subject)) {
                logged.remove(subject);
                LOG.info("the warning about {} no longer applies", subject);
            }
        }
        for (HealthProblem finding : findings) {
            String wording = finding.sentence().replaceAll("\\d+", "");
            boolean isDue = nowNanos - dueNanos.computeIfAbsent(finding.subject(), _ -> nowNanos + LASTING_NANOS) >= 0;
            if (isDue || !logged.getOrDefault(finding.subject(), wording).equals(wording)) {
                dueNanos.put(finding.subject(), nowNanos + AGAIN_NANOS);
                logged.put(finding.subject(), wording);
                LOG.warn("{}", finding.sentence());
            }
        }
    }
}
