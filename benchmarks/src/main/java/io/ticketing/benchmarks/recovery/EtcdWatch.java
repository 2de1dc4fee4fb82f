package io.ticketing.benchmarks.recovery;

import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.net.URI;
import java.net.URLConnection;
import java.nio.charset.StandardCharsets;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Asks an etcd node for its status, over HTTP, because jetcd would open a new gRPC channel for each question. A node that
 * starts keeps the question waiting until it has joined its cluster.
 */
record EtcdWatch(String url) implements Service.Watch {
    private static final int TIMEOUT_MILLIS = 500;

    @Override
    public NodeStatus status() {
        try {
            URLConnection request =
                    URI.create(url + "/v3/maintenance/status").toURL().openConnection();
            request.setReadTimeout(TIMEOUT_MILLIS);
            request.setDoOutput(true);
            try (OutputStream body = request.getOutputStream()) {
                body.write("{}".getBytes(StandardCharsets.UTF_8));
            }
            try (InputStream answer = request.getInputStream()) {
                return parse(new String(answer.readAllBytes(), StandardCharsets.UTF_8));
            }
        } catch (IOException silent) {
            return NodeStatus.SILENT;
        }
    }

    static NodeStatus parse(String json) {
        long leader = number(json, "leader");
        return new NodeStatus(
                leader != 0,
                leader != 0 && leader == number(json, "member_id"),
                number(json, "raftIndex"),
                number(json, "raftAppliedIndex"));
    }

    /** etcd writes numbers as strings, and leaves out those that are 0. */
    private static long number(String json, String field) {
        Matcher found = Pattern.compile('"' + field + "\":\\s*\"(\\d+)\"").matcher(json);
        return found.find() ? Long.parseUnsignedLong(found.group(1)) : 0;
    }
}
