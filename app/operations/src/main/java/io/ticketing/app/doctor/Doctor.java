package io.ticketing.app.doctor;

import java.time.InstantSource;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.stream.IntStream;

/** Looks at all that a question names, at once, and then at what they say of each other. */
public final class Doctor {
    private final DoctorRequest question;
    private final InstantSource wall;

    /** @param wall for the ends of certificates */
    public Doctor(DoctorRequest question, InstantSource wall) {
        this.question = question;
        this.wall = wall;
    }

    /** One for each address in their order, and of a cluster one for all together. Changes nothing at the servers. */
    public List<Diagnosis> examine() throws InterruptedException {
        List<Examined> nodes = examineEach();
        try {
            List<Diagnosis> findings =
                    new ArrayList<>(nodes.stream().map(Examined::findings).toList());
            if (nodes.size() > 1 && findings.stream().noneMatch(Diagnosis::isWrongAddress)) {
                findings.add(new ClusterChecks(question, nodes).compare());
            }
            return findings;
        } finally {
            nodes.forEach(Examined::close);
        }
    }

    private List<Examined> examineEach() throws InterruptedException {
        Examination examination = new Examination(question, wall);
        try (ExecutorService threads = Executors.newVirtualThreadPerTaskExecutor()) {
            List<Future<Examined>> running = IntStream.range(
                            0, question.addresses().size())
                    .mapToObj(index -> threads.submit(() -> examination.examine(index)))
                    .toList();
            List<Examined> nodes = new ArrayList<>();
            for (Future<Examined> one : running) {
                nodes.add(one.get());
            }
            return nodes;
        } catch (ExecutionException bug) {
            throw new IllegalStateException(bug.getCause());
        }
    }
}
