package io.ticketing.app.learn.classroom;

import java.net.URI;
import java.net.URLEncoder;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.charset.StandardCharsets;
import java.util.Optional;
import tools.jackson.databind.json.JsonMapper;

/** Uses the page of a class as one learner's browser does, with its own cookie and language. */
public final class FakeBrowser {
    private static final HttpClient HTTP = HttpClient.newBuilder()
            .proxy(HttpClient.Builder.NO_PROXY)
            .version(HttpClient.Version.HTTP_1_1)
            .build();

    private final URI page;
    private final String language;
    private String cookie = "other=1";

    public FakeBrowser(URI page, String language) {
        this.page = page;
        this.language = language;
    }

    /** Submits the form, and returns the page that the learner then sees. */
    public HttpResponse<String> join(String name) throws Exception {
        return send("POST", "/", "name=" + URLEncoder.encode(name, StandardCharsets.UTF_8));
    }

    public void press(String button) throws Exception {
        send("POST", "/" + button, "");
    }

    public String status() throws Exception {
        return JsonMapper.shared()
                .readTree(send("GET", "/status", "").body())
                .path("status")
                .asString();
    }

    HttpResponse<String> send(String method, String path, String body) throws Exception {
        HttpRequest request = HttpRequest.newBuilder(page.resolve(path))
                .method(method, HttpRequest.BodyPublishers.ofString(body))
                .headers("Accept-Language", language, "Cookie", cookie)
                .build();
        HttpResponse<String> response = HTTP.send(request, HttpResponse.BodyHandlers.ofString());
        response.headers().firstValue("Set-Cookie").ifPresent(set -> cookie = set.substring(0, set.indexOf(';')));
        Optional<String> redirect = response.headers().firstValue("Location");
        return redirect.isPresent() ? send("GET", redirect.get(), "") : response;
    }
}
