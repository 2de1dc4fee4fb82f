package io.ticketing.manual;

import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/**
 * A page of the manual, rendered as HTML.
 *
 * @param source the path of the Markdown file, relative to the manual's directory
 * @param title the text of the first heading
 * @param html the content of the page, without the surrounding layout
 * @param anchors the anchors of the page's headings
 * @param links the page's links and images, as written in the source
 */
record Page(Path source, String title, String html, Set<String> anchors, List<Link> links) {
    /** The target of a link or image, and its line number if that is known. */
    record Link(String target, Optional<Integer> line) {}

    /** Returns the path of the page's HTML file in the site. */
    Path file() {
        return siteFile(source);
    }

    /** Returns the HTML path for a Markdown path. A README becomes {@code index.html}. */
    static Path siteFile(Path source) {
        String name = source.getFileName().toString();
        String html = name.equals("README.md") ? "index.html" : name.replaceAll("\\.md$", ".html");
        return source.resolveSibling(html);
    }
}
