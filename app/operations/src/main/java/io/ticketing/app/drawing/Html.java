package io.ticketing.app.drawing;

import io.ticketing.app.words.Markup;
import io.ticketing.app.words.Texts;
import java.net.URI;
import java.util.Locale;
import java.util.Map;

/**
 * Builds a self-contained HTML page that runs no script and loads no other file. All text is escaped, but tags are
 * written as given and must not contain user input. This class is not thread-safe.
 */
public final class Html {

    private final StringBuilder page = new StringBuilder();
    private final Svg svg;

    /** Starts a page in the current language of the console. */
    public Html(String title, Map<ThemeColour, String> colours, String style) {
        this(Texts.isGerman() ? Locale.GERMAN : Locale.ENGLISH, title, colours, style);
    }

    /**
     * Starts a page in the given language.
     *
     * @param style the CSS of the page, which can use each colour as a variable, such as {@code --TEXT}
     */
    public Html(Locale language, String title, Map<ThemeColour, String> colours, String style) {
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

    /**
     * Wraps what {@code content} adds in an element. {@code tag} is the element's name, optionally followed by
     * attributes.
     */
    public void within(String tag, Runnable content) {
        page.append('<').append(tag).append('>');
        content.run();
        page.append("</").append(tag.split(" ", 2)[0]).append(">\n");
    }

    /** Adds an element that contains this text. */
    public void text(String tag, String text) {
        within(tag, () -> page.append(Markup.escaped(text)));
    }

    /** Adds a link. The caller must make sure that its scheme is safe. */
    public void link(URI target, String text) {
        text("a href=\"" + Markup.escaped(target.toASCIIString()) + "\"", text);
    }

    /** Adds the drawing as inline SVG. */
    public void drawing(Drawing drawing) {
        page.append(svg.element(drawing));
    }

    /** Returns the finished page. */
    public String done() {
        return page + "</html>\n";
    }
}
