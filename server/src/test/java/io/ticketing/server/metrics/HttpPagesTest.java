package io.ticketing.server.metrics;

import static org.assertj.core.api.Assertions.assertThat;

import io.netty.handler.codec.http.HttpResponseStatus;
import org.junit.jupiter.api.Test;

class HttpPagesTest {
    @Test
    void aPageThatFailsIsAnErrorAndCostsNoOther() {
        HttpPages pages = new HttpPages(
                        () -> {
                            throw new IllegalStateException("made up");
                        },
                        () -> 0)
                .with("/other", () -> Page.text("fine"));

        assertThat(pages.at("/metrics", "").status).isEqualTo(HttpResponseStatus.INTERNAL_SERVER_ERROR);
        assertThat(pages.at("/other", "").status).isEqualTo(HttpResponseStatus.OK);
    }
}
