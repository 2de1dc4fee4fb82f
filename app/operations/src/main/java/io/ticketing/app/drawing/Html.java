package io.ticketing.app.drawing;

import io.ticketing.app.words.Markup;
import io.ticketing.app.words.Texts;
import java.net.URI;
import java.util.Locale;
import java.util.Map;

/** A page in the making. Tags are the caller's own markup; all text is escaped. The page runs no script and loads nothing. For one thread. */
public final class Html {

    private final StringBuilder page = new StringBuilder();
    private final Svg svg;

    /** Starts a page in the current language of the console. */
    public Html(String title, Map<Ink, String> colours, String style) {
        this(Texts.isGerman() ? Locale.GERMAN : Locale.ENGLISH, title, colours, style);
    }

    /**
     * Starts a page in the given language.
     *
     * @param style the CSS of the page, which can use each colour as a variable, such as {@code --TEXT}
     */
    public Html(Locale language, String title, Map<Ink, String> colours, String style) {
        svg = new Svg(colours);
        page.append(
                """
                <!doctype html><html lang="%s"><meta charset="utf-8"><meta name="viewport" content="width=device-width">
                <meta http-equiv="Content-Security-Policy" content="default-src 'none'; style-src 'unsafe-inline'">
                """
                        .formatted(language.toLanguageTag()));
        text("title", title);
        within("style", () -> {
            colours.forEach((ink, colour) -> page.append(":root { --%s: %s }%n".formatted(ink, colour)));
            page.append(style);
        });
    }

    /** An element around what {@code content} adds; attributes may follow the name of the tag. */
    public void within(String tag, Runnable content) {
        page.append('<').append(tag).append('>');
        content.run();
        page.append("</").append(tag.split(" ", 2)[0]).append(">\n");
    }

    /** An element that holds this text. */
    public void text(String tag, String text) {
        within(tag, () -> page.append(Markup.escaped(text)));
    }

    /** A link; the caller vouches for its scheme. */
    public void link(URI target, String text) {
        text("a href=\"" + Markup.escaped(target.toASCIIString()) + "\"", text);
    }

    /** As inline SVG. */
    public void drawing(Drawing drawing) {
        page.append(svg.element(drawing));
    }

    /** The whole page. */
    public String done() {
        return page + "</html>\n";
    }
}
