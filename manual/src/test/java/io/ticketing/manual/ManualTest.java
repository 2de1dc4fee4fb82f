package io.ticketing.manual;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class ManualTest {
    @TempDir
    Path docs;

    @TempDir
    Path site;

    @Test
    void theProjectsOwnPagesHaveNoProblems() throws IOException {
        Manual manual = Manual.read(Path.of("..", "docs"));
        assertThat(manual.problems()).isEmpty();
        manual.write(site);
        assertThat(Files.readString(site.resolve("index.html"))).contains("href=\"troubleshooting.html\"");
    }

    @Test
    void aLinkToAPagePointsToItsHtmlFileAndKeepsItsAnchor() throws IOException {
        page("README.md", "# Start\n\n## List\n- [One](one.md#a-place)");
        page("one.md", "# One\n\n## A place\n\n[back](README.md), [out](https://example.org/x.md)");
        write();

        assertThat(html("index.html")).contains("href=\"one.html#a-place\"");
        assertThat(html("one.html")).contains("href=\"index.html\"").contains("href=\"https://example.org/x.md\"");
    }

    @Test
    void aPageInAFolderFindsTheContentsAndTheStyle() throws IOException {
        page("README.md", "# Start\n\n## List\n- [Deep](deep/README.md)\n- [One](one.md)");
        page("one.md", "# One");
        page("deep/README.md", "# Deep");
        write();

        assertThat(html("deep/index.html"))
                .contains("href=\"../style.css\"")
                .contains("href=\"../one.html\"")
                .contains("href=\"../deep/index.html\" aria-current=\"page\"");
    }

    @Test
    void aPageLinksToItsTranslation() throws IOException {
        page("README.md", "# Start\n\n## List\n- [One](one.md)\n- [Two](two.md)");
        page("one.md", "# One");
        page("two.md", "# Two");
        page("de/README.md", "# Anfang\n\n## Liste\n- [Eins](one.md)");
        page("de/one.md", "# Eins");
        write();

        assertThat(html("one.html")).contains("<html lang=\"en\">").contains("href=\"de/one.html\">Deutsch");
        assertThat(html("de/one.html")).contains("<html lang=\"de\">").contains("href=\"../one.html\">English");
        assertThat(html("de/one.html")).contains("href=\"../de/one.html\" aria-current=\"page\"");
        assertThat(html("two.html")).doesNotContain("Deutsch");
    }

    @Test
    void brokenLinksAreReportedWithTheirPageAndLine() throws IOException {
        page("README.md", "# Start\n\n## List\n- [One](one.md)\n- [Gone](gone.md)");
        page("one.md", "# One\n\n[a](README.md#nothing)\n\n![b](b.png)\n\n[c](../outside.md)\n\n[d](#one)");

        assertThat(Manual.read(docs).problems())
                .satisfiesExactly(
                        problem -> assertThat(problem).startsWith("README.md:5: there is no gone.md"),
                        problem -> assertThat(problem).startsWith("one.md:3: README.md has no heading #nothing"),
                        problem -> assertThat(problem).startsWith("one.md:5: there is no b.png"),
                        problem -> assertThat(problem).startsWith("one.md:7: ../outside.md is outside"));
    }

    @Test
    void aPageThatNoReadmeLinksToIsReported() throws IOException {
        page("README.md", "# Start\n\n## List\n- [One](one.md)");
        page("one.md", "# One");
        page("lost.md", "# Lost");

        assertThat(Manual.read(docs).problems())
                .singleElement()
                .asString()
                .startsWith("lost.md: add a link to this page to README.md");
    }

    @Test
    void imagesAreCopied() throws IOException {
        page("README.md", "# Start\n\n## List\n\n![it](images/it.png)");
        page("images/it.png", "picture");
        page("images/chart.svg", "chart");
        write();

        assertThat(html("images/it.png")).isEqualTo("picture");
        assertThat(html("images/chart.svg")).isEqualTo("chart");
    }

    @Test
    void aLanguageWithoutAStartPageIsRefused() throws IOException {
        page("README.md", "# Start\n\n## List\n");
        page("de/one.md", "# Eins");

        assertThatThrownBy(() -> Manual.read(docs).problems()).hasMessageContaining("de/README.md");
    }

    private void page(String name, String text) throws IOException {
        Path file = docs.resolve(name);
        Files.createDirectories(file.getParent());
        Files.writeString(file, text);
    }

    private void write() throws IOException {
        Manual manual = Manual.read(docs);
        assertThat(manual.problems()).isEmpty();
        manual.write(site);
    }

    private String html(String name) throws IOException {
        return Files.readString(site.resolve(name));
    }
}
