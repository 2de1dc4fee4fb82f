import module java.base;

import javax.xml.parsers.DocumentBuilderFactory;
import org.w3c.dom.Element;
import org.w3c.dom.NodeList;
import org.xml.sax.SAXException;

/**
 * Summarises the test reports below the current directory that are newer than the file in the first argument. It prints each
 * failed test with its own log, the reason for each skipped test, and the totals. With a second argument, it reads only the
 * folders whose paths end with that.
 */
class TestSummary {
    static final int MAX_DEPTH = 6;
    static final int MAX_FAILURES = 20;
    static final int MAX_LINES = 60;
    static final Pattern FOREIGN_FRAME = Pattern.compile("\\s+at (?!io\\.ticketing).*");

    final Set<String> skipReasons = new TreeSet<>();
    int passed;
    int failed;
    int skipped;

    void main(String[] arguments) throws Exception {
        FileTime began = Files.getLastModifiedTime(Path.of(arguments[0]));
        for (File report : reportsIn(new File("."), MAX_DEPTH).sorted().toList()) {
            boolean isChosen = arguments.length == 1 || report.toPath().getParent().endsWith(arguments[1]);
            if (isChosen && report.lastModified() >= began.toMillis()) {
                read(report.toPath());
            }
        }
        skipReasons.forEach(IO::println);
        Duration took = Duration.between(began.toInstant(), Instant.now());
        IO.println("%d passed, %d failed and %d were skipped in %d min %d s."
                .formatted(passed, failed, skipped, took.toMinutes(), took.toSecondsPart()));
    }

    /** Unlike Files.find, this does not fail if another build deletes a file meanwhile. */
    static Stream<File> reportsIn(File file, int depth) {
        if (file.getName().matches("TEST-.*\\.xml")) {
            return Stream.of(file);
        }
        File[] entries = depth > 0 ? file.listFiles() : null;
        return entries == null ? Stream.empty() : Stream.of(entries).flatMap(entry -> reportsIn(entry, depth - 1));
    }

    void read(Path report) throws Exception {
        try {
            Element suite = DocumentBuilderFactory.newInstance().newDocumentBuilder().parse(report.toFile()).getDocumentElement();
            children(suite, "testcase").forEach(this::count);
        } catch (SAXException damaged) {
            IO.println("The tests in " + report + " are not counted, because that report is incomplete.");
        }
    }

    void count(Element test) {
        String type = test.getAttribute("classname").replaceFirst(".*\\.", "");
        Optional<Element> failure = children(test, "failure", "error").findFirst();
        Optional<Element> skip = children(test, "skipped").findFirst();
        if (failure.isPresent()) {
            if (++failed <= MAX_FAILURES) {
                IO.println("\nFAILED " + type + "#" + test.getAttribute("name"));
                printFailure(test, failure.get());
            }
        } else if (skip.isPresent()) {
            skipped++;
            String reason = skip.get().hasAttribute("message") ? skip.get().getAttribute("message") : skip.get().getTextContent();
            skipReasons.add("Skipped in " + type + ": " + reason.lines().findFirst().orElse("").replaceFirst(".*Assumption failed: ", ""));
        } else {
            passed++;
        }
    }

    static void printFailure(Element test, Element failure) {
        failure.getTextContent().lines().filter(FOREIGN_FRAME.asMatchPredicate().negate()).limit(MAX_LINES).forEach(IO::println);
        List<String> log = children(test, "system-out", "system-err").flatMap(stream -> stream.getTextContent().lines()).toList();
        if (!log.isEmpty()) {
            IO.println(log.size() > MAX_LINES ? "The end of its log:" : "Its log:");
            log.stream().skip(Math.max(0, log.size() - MAX_LINES)).forEach(line -> IO.println("  " + line));
        }
    }

    static Stream<Element> children(Element parent, String... names) {
        return Stream.of(names).flatMap(name -> {
            NodeList found = parent.getElementsByTagName(name);
            return IntStream.range(0, found.getLength()).mapToObj(index -> (Element) found.item(index));
        });
    }
}
