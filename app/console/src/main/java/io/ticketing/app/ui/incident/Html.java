package io.ticketing.app.ui.incident;

import io.ticketing.app.drawing.Drawing;
import io.ticketing.app.drawing.Ink;
import io.ticketing.app.drawing.Svg;
import io.ticketing.app.table.Column;
import io.ticketing.app.table.Columns;
import io.ticketing.app.ui.overview.Situation;
import io.ticketing.app.words.Markup;
import io.ticketing.app.words.Texts;
import java.net.URI;
import java.util.List;
import java.util.Map;

/** A page in the making. Tags are the caller's own markup; all text is escaped. The page runs no script and loads nothing. */
final class Html {
    private static final String STYLE =
            """
            body { font: 15px/1.5 system-ui, sans-serif; color: var(--TEXT); background: var(--SURFACE);
                   max-width: 76rem; margin: 2rem auto; padding: 0 1.5rem; overflow-wrap: anywhere }
            header { border-left: 5px solid var(--MUTED); padding-left: 1rem } header p { margin: .2rem 0 }
            .WRONG { border-color: var(--ALARM) } .CALM { border-color: var(--HELD) }
            h1 { font-size: 1.5rem; line-height: 1.3; margin: 0 0 .5rem } h2 { font-size: 1.15rem; margin: 2rem 0 .5rem }
            a { color: var(--ACCENT) } small, th { color: var(--MUTED) } summary { cursor: pointer }
            .charts { display: grid; grid-template-columns: repeat(auto-fit, minmax(min(28rem, 100%), 1fr)); gap: 1rem; margin-top: 1.5rem }
            figure { margin: 0 } figcaption { font-weight: 600 } svg { width: 100%; height: auto }
            rect { shape-rendering: crispEdges }
            details details, details ul { margin: 0 0 0 .3rem; padding-left: 1.3rem; border-left: 1px solid var(--LINE); list-style: none }
            li details { margin: 0 } body > details > summary { font-weight: 600; margin-top: .4rem }
            table { border-collapse: collapse; width: 100%; font-size: .87rem; overflow-wrap: normal }
            th, td { text-align: left; font-weight: 400; padding: .15rem 1rem .15rem 0; border-bottom: 1px solid var(--TRACK) }
            @media screen { .rows, details ul { max-height: 19rem; overflow: auto } }
            """;

    private final StringBuilder page = new StringBuilder();
    private final Svg svg;

    Html(String title, Map<Ink, String> colours) {
        svg = new Svg(colours);
        page.append(
                """
                <!doctype html><html lang="%s"><meta charset="utf-8"><meta name="viewport" content="width=device-width">
                <meta http-equiv="Content-Security-Policy" content="default-src 'none'; style-src 'unsafe-inline'">
                """
                        .formatted(Texts.isGerman() ? "de" : "en"));
        text("title", title);
        within("style", () -> {
            colours.forEach((ink, colour) -> page.append(":root { --%s: %s }%n".formatted(ink, colour)));
            page.append(STYLE);
        });
    }

    /** An element around what {@code content} adds; attributes may follow the name of the tag. */
    void within(String tag, Runnable content) {
        page.append('<').append(tag).append('>');
        content.run();
        page.append("</").append(tag.split(" ", 2)[0]).append(">\n");
    }

    void text(String tag, String text) {
        within(tag, () -> page.append(Markup.escaped(text)));
    }

    void link(URI target, String text) {
        text("a href=\"" + Markup.escaped(target.toASCIIString()) + "\"", text);
    }

    void drawing(Drawing drawing) {
        page.append(svg.element(drawing));
    }

    /** With the columns that the screen has. */
    <R> void table(Columns<R> columns, List<R> rows, Situation situation) {
        List<Column<R>> shown = columns.onScreen();
        within(
                "div class=rows",
                () -> within("table", () -> {
                    within("tr", () -> shown.forEach(column -> text("th", columns.title(column.id()))));
                    for (R row : rows) {
                        within(
                                "tr",
                                () -> shown.forEach(column -> text(
                                        "td", column.text(row, situation.now().nowNanos(), situation.names()))));
                    }
                }));
    }

    String done() {
        return page + "</html>\n";
    }
}
