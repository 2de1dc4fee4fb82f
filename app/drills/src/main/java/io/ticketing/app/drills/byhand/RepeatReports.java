package io.ticketing.app.drills.byhand;

import io.ticketing.app.drills.faults.PlacedFault;
import io.ticketing.app.drills.plans.PlayedFault;
import io.ticketing.app.drills.plans.RepeatedPlan;
import io.ticketing.app.drills.plans.RequestOutcome;
import io.ticketing.app.drills.reports.JunitSuite;
import io.ticketing.app.drills.reports.ReportJson;
import io.ticketing.app.drills.results.DrillVerdict;
import io.ticketing.app.operations.platform.yaml.YamlFields;
import io.ticketing.problem.Problem;
import io.ticketing.protocol.KeyText;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.json.JsonMapper;

/** The verdict on a plan that was played without an application, and its reports for programs. */
public final class RepeatReports {
    private static final JsonMapper JSON = JsonMapper.builder().build();
    private static final String SUITE = "ticketing.drill.plan";

    private final TestRecord test;
    private final RepeatedPlan plan;

    public RepeatReports(TestRecord test, RepeatedPlan plan) {
        this.test = test;
        this.plan = plan;
    }

    /** Returns whether an outcome differs or a lock has misbehaved, and otherwise whether anything was left out. */
    public DrillVerdict verdict() {
        return Collections.max(List.of(
                plan.differences().isEmpty() ? DrillVerdict.SOUND : DrillVerdict.WRONG,
                plan.unplayed().isEmpty() ? DrillVerdict.SOUND : DrillVerdict.UNCHECKED,
                verdictOfChecks()));
    }

    private DrillVerdict verdictOfChecks() {
        DrillVerdict found = DrillVerdict.of(test.checks());
        return found == DrillVerdict.SOUND && !test.unchecked().isEmpty() ? DrillVerdict.UNCHECKED : found;
    }

    public String json() {
        Map<String, @Nullable Object> document = new LinkedHashMap<>();
        document.put("plan", plan.name());
        document.put("sound", verdict() == DrillVerdict.SOUND);
        document.put("verdict", YamlFields.wordOf(verdict()));
        document.put("leaderChanges", test.leaders().size());
        document.put(
                "longestOutageMillis",
                test.longestOutage().map(Duration::toMillis).orElse(null));
        document.put("faults", plan.faults().stream().map(RepeatReports::fault).toList());
        document.put(
                "requests", plan.requests().stream().map(RepeatReports::request).toList());
        document.put("testClients", test.checks().isEmpty() ? null : JSON.readTree(ReportJson.of(test.checks())));
        return JSON.writerWithDefaultPrettyPrinter().writeValueAsString(document);
    }

    private static Map<String, @Nullable Object> fault(PlayedFault fault) {
        Map<String, @Nullable Object> fields = new LinkedHashMap<>();
        fields.put("fault", fault.planned().label());
        fields.put("played", fault.startNanos().isPresent());
        fields.put("target", fault.placed().map(PlacedFault::target).orElse(null));
        return fields;
    }

    private static Map<String, Object> request(RepeatedPlan.Compared request) {
        Map<String, Object> fields = new LinkedHashMap<>();
        fields.put("request", request.planned().verb());
        fields.put("key", request.planned().key().text());
        fields.put("expected", words(request.planned().expected()));
        fields.put("outcome", words(request.outcome()));
        fields.put("differs", request.differs());
        return fields;
    }

    private static List<String> words(List<RequestOutcome> outcomes) {
        return outcomes.stream().map(RequestOutcome::word).toList();
    }

    /** Returns a test case for each fault and each request, and one for the test clients. */
    public String junit() {
        List<JunitSuite.Case> cases = new ArrayList<>();
        for (PlayedFault fault : plan.faults()) {
            cases.add(testCase(
                    "fault " + (cases.size() + 1) + ": " + fault.planned().label(),
                    fault.startNanos().isPresent() ? DrillVerdict.SOUND : DrillVerdict.UNCHECKED,
                    fault.notExercised().map(Problem::toString).orElse("")));
        }
        TestWords words = new TestWords(test);
        for (RepeatedPlan.Compared request : plan.requests()) {
            cases.add(testCase(
                    "request " + request.number() + ": " + request.planned().verb() + " "
                            + KeyText.escaped(request.planned().key()),
                    request.differs() ? DrillVerdict.WRONG : DrillVerdict.SOUND,
                    words.difference(request)));
        }
        words.check().ifPresent(check -> cases.add(testCase("test clients", verdictOfChecks(), check.value())));
        return new JunitSuite(SUITE, TimeUnit.NANOSECONDS.toMillis(test.toNanos() - test.fromNanos()), cases).xml();
    }

    private static JunitSuite.Case testCase(String name, DrillVerdict verdict, String message) {
        return new JunitSuite.Case(name, 0, JunitSuite.Status.of(verdict), message, "", "");
    }
}
