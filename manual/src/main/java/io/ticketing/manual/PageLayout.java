package io.ticketing.manual;

import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.Optional;

/** Puts a page into the HTML template, which adds the header and the table of contents. */
final class PageLayout {
    private static final Path ENGLISH = Path.of("");

    private final String template = resource("page.html");

    /**
     * Returns the complete HTML of a page.
     *
     * @param contents the README of the page's language, which serves as the table of contents
     */
    String render(Page page, Page contents, Optional<Page> otherLanguage) {
        return template.replace("@language@", languageOf(page.source()))
                .replace("@title@", escaped(page.title()))
                .replace("@root@", toRoot(page.source()))
                .replace("@contents@", contentsFrom(page, contents))
                .replace(
                        "@other@",
                        otherLanguage.map(other -> linkTo(page, other)).orElse(""))
                .replace("@body@", page.html());
    }

    /**
     * Returns the directory of the page's language. A top-level directory with a two-letter name contains a
     * translation, and all other pages are English.
     */
    static Path languageDirectory(Path source) {
        Path first = source.getName(0);
        return source.getNameCount() > 1 && first.toString().length() == 2 ? first : ENGLISH;
    }

    private static String languageOf(Path source) {
        Path directory = languageDirectory(source);
        return directory.equals(ENGLISH) ? "en" : directory.toString();
    }

    private static String contentsFrom(Page page, Page contents) {
        String toContents = relative(page.source(), contents.source().resolveSibling(""));
        String list = contents.html().substring(contents.html().indexOf("<h2"));
        String moved = list.replaceAll("href=\"(?![a-z]+:|#)", "href=\"" + toContents);
        String here =
                "href=\"" + toContents + contents.file().resolveSibling("").relativize(page.file()) + "\"";
        return moved.replace(here, here + " aria-current=\"page\"");
    }

    private static String linkTo(Page from, Page other) {
        String language = languageOf(other.source());
        return "<a class=\"other\" hreflang=\"%s\" lang=\"%s\" href=\"%s\">%s</a>"
                .formatted(
                        language,
                        language,
                        relative(from.source(), other.file()),
                        language.equals("de") ? "Deutsch" : "English");
    }

    private static String toRoot(Path source) {
        return "../".repeat(source.getNameCount() - 1);
    }

    private static String relative(Path from, Path to) {
        String target = to.toString().replace('\\', '/');
        return toRoot(from) + (target.isEmpty() || target.contains(".") ? target : target + "/");
    }

    private static String escaped(String text) {
        return text.replace("&", "&amp;").replace("<", "&lt;").replace(">", "&gt;");
    }

    static String resource(String name) {
        try (InputStream in = PageLayout.class.getResourceAsStream(name)) {
            if (in == null) {
                throw new IllegalStateException("The resource " + name + " is missing.");
            }
            return new String(in.readAllBytes(), StandardCharsets.UTF_8);
        } catch (IOException unreadable) {
            throw new UncheckedIOException(unreadable);
        }
    }
}
