package io.ticketing.app.learn.handout;

import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.util.Objects;

/** Reads the style sheets and the script that the pages embed. */
final class Assets {
    private Assets() {}

    static String read(String name) {
        try (InputStream asset = Objects.requireNonNull(Assets.class.getResourceAsStream(name), name)) {
            return new String(asset.readAllBytes(), StandardCharsets.UTF_8);
        } catch (IOException broken) {
            throw new UncheckedIOException(broken);
        }
    }
}
