import module java.base;

import javax.xml.parsers.DocumentBuilderFactory;
import org.w3c.dom.Element;
import org.w3c.dom.NodeList;
import org.xml.sax.SAXException;

/**
 * Summarises the test reports in the folder that the argument names. It prints each failed test with its own log, the
 * reason for each skipped test, the slowest classes and the totals, and writes the time of each class to the file "times" there. It exits
 * with code 1 if a test failed. It exits with code 3 if no test ran, or if one was skipped for a reason in which the regular
 * expression of the second argument finds nothing.
 */
class TestSummary {
    static final int MAX_FAILURES = 20;
    static final int MAX_LINES = 60;
    static final int SLOWEST = 10;
    static final Pattern FOREIGN_FRAME = Pattern.compile("\\s+at (?!io\\.ticketing).*");

    final Set<String> skipReasons = new TreeSet<>();
    final Map<String, Double> seconds = new HashMap<>();
    int passed;
    int failed;
    int skipped;

    void main(String[] arguments) throws Exception {
        Path folder = Path.of(arguments[0]);
        try (Stream<Path> files = Files.list(folder)) {
            for (Path report : files.filter(file -> file.toString().endsWith(".xml")).sorted().toList()) {
                read(report);
            }
        }
        List<String> times = seconds.entrySet().stream()
                .sorted(Map.Entry.<String, Double>comparingByValue().reversed())
                .map(type -> String.format(Locale.ROOT, "%6.1f s  %s", type.getValue(), type.getKey()))
                .toList();
        Files.write(folder.resolve("times"), times);
        IO.println("The slowest classes (" + folder.resolve("times") + " has all):");
        times.stream().limit(SLOWEST).map(line -> line.replaceFirst("(\\w+\\.)+(?=[A-Z])", "")).forEach(IO::println);
        skipReasons.forEach(IO::println);
        IO.println("%d passed, %d failed, %d skipped".formatted(passed, failed, skipped));
        boolean isComplete = passed > 0 && skipReasons.stream().allMatch(Pattern.compile(arguments[1]).asPredicate());
        System.exit(failed > 0 ? 1 : isComplete ? 0 : 3);
    }

    void read(Path report) throws Exception {
        try {
            Element suite = DocumentBuilderFactory.newInstance().newDocumentBuilder().parse(report.toFile()).getDocumentElement();
            children(suite, "testcase").forEach(this::count);
            if (suite.hasAttribute("time")) {
                seconds.put(suite.getAttribute("name"), Double.parseDouble(suite.getAttribute("time")));
            }
        } catch (SAXException damaged) {
            failed++;
            IO.println("The report " + report + " is incomplete, which counts as a failure.");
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
