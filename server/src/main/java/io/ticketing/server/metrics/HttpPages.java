package io.ticketing.server.metrics;

import io.netty.handler.codec.http.HttpResponseStatus;
import io.prometheus.metrics.expositionformats.ExpositionFormatWriter;
import io.prometheus.metrics.expositionformats.OpenMetricsTextFormatWriter;
import io.prometheus.metrics.expositionformats.PrometheusTextFormatWriter;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.LongSupplier;
import java.util.stream.Collectors;

/**
 * Builds the response for each HTTP path. The metrics page is cached briefly, so that many scrapers cost no more than
 * one. This class is not thread-safe.
 */
final class HttpPages {
    private static final long FRESH_NANOS = 250_000_000L;
    private static final String JSON = "application/json; charset=utf-8";
    private static final String INDEX = "/metrics\n/health/live\n/health/ready\n";

    private final ServerReport report;
    private final LongSupplier nanoTime;
    private final ExpositionFormatWriter openMetrics =
            OpenMetricsTextFormatWriter.builder().build();
    private final ExpositionFormatWriter prometheus =
            PrometheusTextFormatWriter.builder().build();
    private final Map<ExpositionFormatWriter, CachedPage> written = new HashMap<>();

    private record CachedPage(long atNanos, Page page) {}

    @SuppressWarnings("ArrayRecordComponent") // The array is never compared or changed.
    record Page(HttpResponseStatus status, String contentType, byte[] body) {
        static Page text(HttpResponseStatus status, String words) {
            return new Page(status, "text/plain; charset=utf-8", words.getBytes(StandardCharsets.UTF_8));
        }
    }

    HttpPages(ServerReport report, LongSupplier nanoTime) {
        this.report = report;
        this.nanoTime = nanoTime;
    }

    /**
     * Returns the page at this path.
     *
     * @param accept the request's Accept header, or an empty string
     */
    Page at(String path, String accept) {
        return switch (path) {
            case "/metrics" -> metrics(openMetrics.accepts(accept) ? openMetrics : prometheus);
            case "/health/live" -> health(report.live());
            case "/health/ready" -> health(report.ready());
            case "/" -> Page.text(HttpResponseStatus.OK, INDEX);
            default -> Page.text(HttpResponseStatus.NOT_FOUND, "Page not found. The available pages are:\n" + INDEX);
        };
    }

    private Page metrics(ExpositionFormatWriter format) {
        long now = nanoTime.getAsLong();
        CachedPage last = written.get(format);
        if (last == null || now - last.atNanos() > FRESH_NANOS) {
            last = new CachedPage(now, write(format));
            written.put(format, last);
        }
        return last.page();
    }

    private Page write(ExpositionFormatWriter format) {
        ByteArrayOutputStream text = new ByteArrayOutputStream(32 * 1024);
        try {
            format.write(text, report.metrics());
        } catch (IOException inMemory) {
            throw new UncheckedIOException(inMemory);
        }
        return new Page(HttpResponseStatus.OK, format.getContentType(), text.toByteArray());
    }

    private static Page health(Health health) {
        String body = "{\"status\":\"" + (health.isHealthy() ? "up" : "down") + "\",\"reasons\":"
                + json(health.reasons()) + ",\"warnings\":" + json(health.warnings()) + "}\n";
        return new Page(
                health.isHealthy() ? HttpResponseStatus.OK : HttpResponseStatus.SERVICE_UNAVAILABLE,
                JSON,
                body.getBytes(StandardCharsets.UTF_8));
    }

    private static String json(List<String> sentences) {
        return sentences.stream().map(HttpPages::quoted).collect(Collectors.joining(",", "[", "]"));
    }

    private static String quoted(String sentence) {
        return '"' + sentence.replace("\\", "\\\\").replace("\"", "\\\"").replaceAll("\\p{Cntrl}", " ") + '"';
    }
}
