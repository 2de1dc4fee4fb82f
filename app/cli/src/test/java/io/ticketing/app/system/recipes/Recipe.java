package io.ticketing.app.system.recipes;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * The code under one heading of a page in {@code docs/recipes}.
 *
 * @param use what the page says that the console takes its keys for
 */
record Recipe(String page, String heading, String use) {
    static final Path PAGES = Path.of("../../docs/recipes");

    static final List<Recipe> ALL = Stream.of(
                    onPage("scheduled-job", "job", "Java", "Python", "ShedLock", "Cron"),
                    onPage("leader", "leader", "Java", "Python"),
                    onPage("update-a-row", "mutex", "Java", "Python"),
                    onPage("spring", "mutex", "Java"),
                    onPage("long-work", "mutex", "Java", "Python"),
                    onPage("only-once", "marker", "Java", "Python"),
                    onPage("at-most-n", "job", "Java", "Python"))
            .flatMap(List::stream)
            .toList();

    private static List<Recipe> onPage(String page, String use, String... headings) {
        return Stream.of(headings)
                .map(heading -> new Recipe(page, heading, use))
                .toList();
    }

    static Recipe named(String name) {
        return ALL.stream()
                .filter(recipe -> recipe.toString().equals(name))
                .findFirst()
                .orElseThrow();
    }

    /** Returns the code blocks whose language matches this regular expression. */
    static List<String> blocks(String markdown, String language) {
        return Pattern.compile("(?s)```(?:" + language + ")\n(.*?)```")
                .matcher(markdown)
                .results()
                .map(block -> block.group(1))
                .toList();
    }

    String text() throws IOException {
        return Files.readString(PAGES.resolve(page + ".md"));
    }

    String code() throws IOException {
        String text = text();
        return blocks(text.substring(text.indexOf("## " + heading + "\n")), "\\w+")
                .getFirst();
    }

    boolean isJava() {
        return heading.equals("Java") || heading.equals("ShedLock");
    }

    /** Returns one more than may work at once. */
    int workers() {
        return page.equals("at-most-n") ? 4 : 2;
    }

    @Override
    public String toString() {
        return page + "-" + heading.toLowerCase(Locale.ROOT);
    }
}
