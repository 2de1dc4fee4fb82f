package io.ticketing.server.metrics;

import io.netty.handler.codec.http.HttpResponseStatus;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.stream.Collectors;

/** The response to an HTTP request. Instances are immutable. */
public final class Page {
    private static final String JSON = "application/json; charset=utf-8";

    final HttpResponseStatus status;
    final String contentType;
    final byte[] body;

    Page(HttpResponseStatus status, String contentType, byte[] body) {
        this.status = status;
        this.contentType = contentType;
        this.body = body;
    }

    /** Returns a page of plain text with the status 200. */
    public static Page text(String words) {
        return text(HttpResponseStatus.OK, words);
    }

    static Page text(HttpResponseStatus status, String words) {
        return new Page(status, "text/plain; charset=utf-8", words.getBytes(StandardCharsets.UTF_8));
    }

    /** Returns the result of a health check as JSON, with the status 200 or 503. */
    public static Page of(Health health) {
        String body = "{\"status\":\"" + (health.isHealthy() ? "up" : "down") + "\",\"reasons\":"
                + json(health.reasons()) + ",\"warnings\":" + json(health.warnings()) + "}\n";
        return new Page(
                health.isHealthy() ? HttpResponseStatus.OK : HttpResponseStatus.SERVICE_UNAVAILABLE,
                JSON,
                body.getBytes(StandardCharsets.UTF_8));
    }

    private static String json(List<String> sentences) {
        return sentences.stream().map(Page::quoted).collect(Collectors.joining(",", "[", "]"));
    }

    private static String quoted(String sentence) {
        return '"' + sentence.replace("\\", "\\\\").replace("\"", "\\\"").replaceAll("\\p{Cntrl}", " ") + '"';
    }
}
