package io.ticketing.server.metrics;

import io.prometheus.metrics.model.snapshots.Labels;
import io.prometheus.metrics.model.snapshots.MetricSnapshot;
import io.ticketing.server.expiry.CertificateDates;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** When the certificates in use end. */
final class CertificateMetrics {
    private CertificateMetrics() {}

    /** Nothing without TLS. */
    static Stream<MetricSnapshot> of(List<CertificateDates> certificates) {
        if (certificates.isEmpty()) {
            return Stream.empty();
        }
        // Home-made authorities repeat names and serial numbers, and labels must not repeat.
        Map<Labels, Long> ends = certificates.stream()
                .collect(Collectors.toMap(
                        CertificateMetrics::labels, dates -> dates.end().getEpochSecond(), Math::min));
        return Stream.of(Families.gauge(
                "ticketing_certificate_expiry_timestamp_seconds",
                "When a certificate in use ends, since 1970.",
                ends.entrySet().stream()
                        .map(end -> Families.level(end.getKey(), end.getValue().doubleValue()))
                        .toList()));
    }

    private static Labels labels(CertificateDates dates) {
        return Labels.of("use", Families.word(dates.use()), "subject", dates.subject(), "serial", dates.serial());
    }
}
