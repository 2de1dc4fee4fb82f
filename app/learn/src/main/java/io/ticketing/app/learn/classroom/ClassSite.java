package io.ticketing.app.learn.classroom;

import io.netty.buffer.Unpooled;
import io.netty.handler.codec.http.DefaultFullHttpResponse;
import io.netty.handler.codec.http.FullHttpRequest;
import io.netty.handler.codec.http.FullHttpResponse;
import io.netty.handler.codec.http.HttpHeaderNames;
import io.netty.handler.codec.http.HttpResponseStatus;
import io.netty.handler.codec.http.HttpUtil;
import io.netty.handler.codec.http.HttpVersion;
import io.netty.handler.codec.http.QueryStringDecoder;
import io.netty.handler.codec.http.cookie.Cookie;
import io.netty.handler.codec.http.cookie.ServerCookieDecoder;
import io.ticketing.app.learn.classroom.LearnerStatus.Action;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Answers the HTTP requests of the learners' browsers. A cookie identifies the learner. This class is not thread-safe. */
public final class ClassSite {
    private static final String COOKIE = "ticketing-learner";
    private static final String POLICY = "default-src 'self'; form-action 'self'; frame-ancestors 'none'";
    private static final Pattern KNOWN_LANGUAGE = Pattern.compile("(?:^|,)\\s*(en|de)\\b");

    private final String style = resource("page.css");
    private final String script = resource("page.js");
    private final WebLearners learners;

    public ClassSite(WebLearners learners) {
        this.learners = learners;
    }

    /** Returns the response to a request, without waiting for the lock server. */
    public FullHttpResponse answer(FullHttpRequest request) {
        ClassPage page = new ClassPage(languageOf(request));
        if (request.decoderResult().isFailure()) {
            FullHttpResponse refusal = html(HttpResponseStatus.BAD_REQUEST, page.notFound());
            HttpUtil.setKeepAlive(refusal, false);
            return refusal;
        }
        if (isFromAnotherSite(request)) {
            return html(HttpResponseStatus.FORBIDDEN, page.notFound());
        }
        String path = new QueryStringDecoder(request.uri()).rawPath();
        String id = idOf(request);
        return switch (request.method() + " " + path) {
            case "GET /" -> home(id, page);
            case "GET /page.css" -> response(HttpResponseStatus.OK, "text/css", style);
            case "GET /page.js" -> response(HttpResponseStatus.OK, "text/javascript", script);
            case "GET /status" -> status(id, page);
            case "POST /" -> learners.find(id).isPresent() ? redirectHome(id) : join(request, page);
            case "POST /acquire" -> perform(Action.ACQUIRE, id, page);
            case "POST /release" -> perform(Action.RELEASE, id, page);
            case "POST /leave" -> perform(Action.LEAVE, id, page);
            default -> html(HttpResponseStatus.NOT_FOUND, page.notFound());
        };
    }

    /** Without this check, any web site that is open on the teacher's machine could join, even on loopback. */
    private boolean isFromAnotherSite(FullHttpRequest request) {
        String authority = request.headers().get(HttpHeaderNames.HOST, "");
        String origin = request.headers().get(HttpHeaderNames.ORIGIN);
        boolean isThisHost =
                authority.startsWith(learners.lockServer().host() + ":") || authority.startsWith("localhost:");
        return !isThisHost || (origin != null && !origin.equals("http://" + authority));
    }

    private FullHttpResponse home(String id, ClassPage page) {
        return html(
                HttpResponseStatus.OK,
                learners.find(id)
                        .map(learner -> page.controls(learner.name(), id, learners.lockServer()))
                        .orElseGet(page::joinForm));
    }

    private FullHttpResponse join(FullHttpRequest request, ClassPage page) {
        Optional<String> name = typedName(request).flatMap(LearnerNames::parse);
        if (name.isEmpty()) {
            return html(HttpResponseStatus.BAD_REQUEST, page.nameRefused());
        }
        return learners.join(name.get())
                .map(ClassSite::redirectHome)
                .orElseGet(() -> html(HttpResponseStatus.SERVICE_UNAVAILABLE, page.classFull()));
    }

    private FullHttpResponse perform(Action action, String id, ClassPage page) {
        learners.find(id).ifPresent(learner -> learner.perform(action));
        return status(id, page);
    }

    private FullHttpResponse status(String id, ClassPage page) {
        return learners.find(id)
                .map(learner -> page.statusJson(learner.name(), learner.status(), learners.state()))
                .map(json -> response(HttpResponseStatus.OK, "application/json", json))
                .orElseGet(() -> html(HttpResponseStatus.GONE, page.joinForm()));
    }

    private static Optional<String> typedName(FullHttpRequest request) {
        try {
            var form = new QueryStringDecoder(request.content().toString(StandardCharsets.UTF_8), false);
            return form.parameters().getOrDefault("name", List.of()).stream().findFirst();
        } catch (IllegalArgumentException malformed) {
            return Optional.empty();
        }
    }

    private static String idOf(FullHttpRequest request) {
        return ServerCookieDecoder.LAX.decode(request.headers().get(HttpHeaderNames.COOKIE, "")).stream()
                .filter(cookie -> cookie.name().equals(COOKIE))
                .map(Cookie::value)
                .findFirst()
                .orElse("");
    }

    /** Browsers list their languages in the order of the user's preference. */
    private static Locale languageOf(FullHttpRequest request) {
        Matcher known = KNOWN_LANGUAGE.matcher(request.headers().get(HttpHeaderNames.ACCEPT_LANGUAGE, ""));
        return known.find() ? Locale.of(known.group(1)) : Locale.ENGLISH;
    }

    private static FullHttpResponse redirectHome(String id) {
        FullHttpResponse response = html(HttpResponseStatus.SEE_OTHER, "");
        response.headers()
                .set(HttpHeaderNames.LOCATION, "/")
                .set(HttpHeaderNames.SET_COOKIE, COOKIE + "=" + id + "; Path=/; HttpOnly; SameSite=Lax");
        return response;
    }

    private static FullHttpResponse html(HttpResponseStatus status, String page) {
        return response(status, "text/html", page);
    }

    private static FullHttpResponse response(HttpResponseStatus status, String type, String body) {
        byte[] bytes = body.getBytes(StandardCharsets.UTF_8);
        FullHttpResponse response =
                new DefaultFullHttpResponse(HttpVersion.HTTP_1_1, status, Unpooled.wrappedBuffer(bytes));
        response.headers()
                .set(HttpHeaderNames.CONTENT_TYPE, type + "; charset=utf-8")
                .setInt(HttpHeaderNames.CONTENT_LENGTH, bytes.length)
                .set(HttpHeaderNames.CACHE_CONTROL, "no-store")
                .set(HttpHeaderNames.CONTENT_SECURITY_POLICY, POLICY);
        return response;
    }

    private static String resource(String name) {
        try (InputStream in = Objects.requireNonNull(ClassSite.class.getResourceAsStream(name), name)) {
            return new String(in.readAllBytes(), StandardCharsets.UTF_8);
        } catch (IOException unreadable) {
            throw new UncheckedIOException(unreadable);
        }
    }
}
