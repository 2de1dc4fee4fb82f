package io.ticketing.server.metrics;

import io.netty.handler.codec.http.HttpResponseStatus;
import io.prometheus.metrics.expositionformats.ExpositionFormatWriter;
import io.prometheus.metrics.expositionformats.OpenMetricsTextFormatWriter;
import io.prometheus.metrics.expositionformats.PrometheusTextFormatWriter;
import io.prometheus.metrics.model.snapshots.MetricSnapshots;
import io.ticketing.server.net.FailureLog;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.function.LongSupplier;
import java.util.function.Supplier;
import org.slf4j.LoggerFactory;

/**
 * The pages of an {@link HttpPort}: the metrics, some others, and an index. The metrics are cached briefly, so that many
 * scrapers cost no more than one. Add all pages before the port opens; from then on only its thread uses this class.
 */
public final class HttpPages {
    private static final long FRESH_NANOS = 250_000_000L;
    private static final String METRICS = "/metrics";

    private final Supplier<MetricSnapshots> metrics;
    private final LongSupplier nanoTime;
    private final FailureLog failures;
    private final Map<String, Supplier<Page>> others = new LinkedHashMap<>();
    private final ExpositionFormatWriter openMetrics =
            OpenMetricsTextFormatWriter.builder().build();
    private final ExpositionFormatWriter prometheus =
            PrometheusTextFormatWriter.builder().build();
    private final Map<ExpositionFormatWriter, CachedPage> written = new HashMap<>();

    private record CachedPage(long atNanos, Page page) {}

    /** Creates the page of the metrics. Their supplier runs on the port's thread, and must not block. */
    public HttpPages(Supplier<MetricSnapshots> metrics, LongSupplier nanoTime) {
        this.metrics = metrics;
        this.nanoTime = nanoTime;
        this.failures = new FailureLog(
                LoggerFactory.getLogger(HttpPages.class),
                nanoTime,
                "An internal error has cost a page of the metrics port.");
    }

    /** Adds a page. Its supplier runs on the port's thread, and must not block. */
    public HttpPages with(String path, Supplier<Page> page) {
        others.put(path, page);
        return this;
    }

    /**
     * Returns the page at this path.
     *
     * @param accept the request's Accept header, or an empty string
     */
    Page at(String path, String accept) {
        try {
            return build(path, accept);
        } catch (RuntimeException | AssertionError | StackOverflowError bug) {
            failures.report(bug);
            return Page.text(
                    HttpResponseStatus.INTERNAL_SERVER_ERROR,
                    "An internal error has cost this page. The log has the details.\n");
        }
    }

    private Page build(String path, String accept) {
        return switch (path) {
            case METRICS -> metrics(openMetrics.accepts(accept) ? openMetrics : prometheus);
            case "/" -> Page.text(index());
            default -> others.getOrDefault(path, this::notFound).get();
        };
    }

    private String index() {
        return METRICS + "\n" + String.join("\n", others.keySet()) + "\n";
    }

    private Page notFound() {
        return Page.text(HttpResponseStatus.NOT_FOUND, "Page not found. The available pages are:\n" + index());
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
            format.write(text, metrics.get());
        } catch (IOException inMemory) {
            throw new UncheckedIOException(inMemory);
        }
        return new Page(HttpResponseStatus.OK, format.getContentType(), text.toByteArray());
    }
}
