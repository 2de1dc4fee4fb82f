package io.ticketing.manual;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.commonmark.Extension;
import org.commonmark.ext.gfm.tables.TablesExtension;
import org.commonmark.ext.heading.anchor.HeadingAnchorExtension;
import org.commonmark.ext.heading.anchor.IdGenerator;
import org.commonmark.node.AbstractVisitor;
import org.commonmark.node.Code;
import org.commonmark.node.Heading;
import org.commonmark.node.Image;
import org.commonmark.node.Node;
import org.commonmark.node.Text;
import org.commonmark.parser.IncludeSourceSpans;
import org.commonmark.parser.Parser;
import org.commonmark.renderer.html.HtmlRenderer;

/** Parses Markdown pages and renders them as HTML. */
final class PageReader {
    private static final List<Extension> EXTENSIONS =
            List.of(TablesExtension.create(), HeadingAnchorExtension.create());

    private final Path root;
    private final Parser parser = Parser.builder()
            .extensions(EXTENSIONS)
            .includeSourceSpans(IncludeSourceSpans.BLOCKS_AND_INLINES)
            .build();
    private final HtmlRenderer renderer = HtmlRenderer.builder()
            .extensions(EXTENSIONS)
            .attributeProviderFactory(_ -> PageReader::rewriteLink)
            .build();

    PageReader(Path root) {
        this.root = root;
    }

    /** Reads the page at this path, which is relative to the manual's directory. */
    Page read(Path source) throws IOException {
        Node document = parser.parse(Files.readString(root.resolve(source)));
        Finder finder = new Finder();
        document.accept(finder);
        String title = finder.title.isEmpty() ? source.toString() : finder.title;
        return new Page(source, title, renderer.render(document), finder.anchors, finder.links);
    }

    /**
     * Makes a link point to the HTML file. The sources link to Markdown files, so that their links also work in a
     * repository browser.
     */
    private static void rewriteLink(Node node, String tag, Map<String, String> attributes) {
        String href = attributes.get("href");
        if (href != null && LinkTargets.isRelative(href)) {
            attributes.put("href", LinkTargets.inSite(href));
        }
    }

    private static final class Finder extends AbstractVisitor {
        private final IdGenerator ids = IdGenerator.builder().build();
        private final Set<String> anchors = new LinkedHashSet<>();
        private final List<Page.Link> links = new ArrayList<>();
        private String title = "";

        @Override
        public void visit(Heading heading) {
            String content = textOf(heading);
            title = title.isEmpty() ? content : title;
            anchors.add(ids.generateId(content));
            visitChildren(heading);
        }

        @Override
        public void visit(org.commonmark.node.Link link) {
            addLink(link.getDestination(), link);
            visitChildren(link);
        }

        @Override
        public void visit(Image image) {
            addLink(image.getDestination(), image);
        }

        private void addLink(String target, Node node) {
            links.add(new Page.Link(
                    target,
                    node.getSourceSpans().stream()
                            .map(span -> span.getLineIndex() + 1)
                            .findFirst()));
        }
    }

    /** Returns the plain text of a heading, from which its anchor is generated. */
    private static String textOf(Node node) {
        StringBuilder content = new StringBuilder();
        node.accept(new AbstractVisitor() {
            @Override
            public void visit(Text text) {
                content.append(text.getLiteral());
            }

            @Override
            public void visit(Code code) {
                content.append(code.getLiteral());
            }
        });
        return content.toString().strip();
    }
}
