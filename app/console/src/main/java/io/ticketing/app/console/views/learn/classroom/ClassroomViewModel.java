package io.ticketing.app.console.views.learn.classroom;

import io.ticketing.app.learn.classroom.ClassState;
import io.ticketing.app.learn.classroom.ClassroomServer;
import io.ticketing.app.operations.platform.SerialExecutor;
import io.ticketing.problem.Problem;
import io.ticketing.protocol.HostPort;
import java.io.IOException;
import java.net.URI;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.concurrent.Executor;
import java.util.function.Consumer;
import java.util.function.LongSupplier;
import java.util.function.Supplier;

/**
 * Starts and stops the demo server that learners join, on a worker thread. At most one server runs at a time. Use this
 * class only on the JavaFX thread.
 */
final class ClassroomViewModel {
    private final Executor worker = new SerialExecutor("class-server");
    private final Executor fx;
    private final LongSupplier nanoTime;
    private final Supplier<List<String>> networkHosts;
    /** Only the worker thread writes this field. */
    private volatile Optional<ClassroomServer> server = Optional.empty();

    private volatile Optional<Problem> problem = Optional.empty();

    private volatile OptionalLong unreleasedToken = OptionalLong.empty();

    ClassroomViewModel(Executor fx, LongSupplier nanoTime, Supplier<List<String>> networkHosts) {
        this.fx = fx;
        this.nanoTime = nanoTime;
        this.networkHosts = networkHosts;
    }

    /**
     * Looks up the addresses at which other machines may reach this one, and passes them to {@code found} on the JavaFX
     * thread.
     */
    void findHosts(Consumer<List<String>> found) {
        worker.execute(() -> {
            List<String> hosts = networkHosts.get();
            fx.execute(() -> found.accept(hosts));
        });
    }

    /** Starts a server, replacing any that is running. */
    void start(String host) {
        stop();
        worker.execute(() -> {
            try {
                server = Optional.of(ClassroomServer.start(new HostPort(host, ClassroomServer.PAGE_PORT), nanoTime));
            } catch (IOException cannot) {
                problem = Optional.of(Problem.from(cannot));
            }
        });
    }

    void stop() {
        worker.execute(() -> {
            server.ifPresent(ClassroomServer::close);
            server = Optional.empty();
            problem = Optional.empty();
            unreleasedToken = OptionalLong.empty();
        });
    }

    void forceRelease(ClassState.Holder holder) {
        worker.execute(() -> server.ifPresent(running -> {
            if (!running.forceRelease(holder.fencingToken())) {
                unreleasedToken = OptionalLong.of(holder.fencingToken());
            }
        }));
    }

    boolean hasFailedToRelease(ClassState.Holder holder) {
        return unreleasedToken.equals(OptionalLong.of(holder.fencingToken()));
    }

    /** Returns the server's address, or empty if no server is running. */
    Optional<HostPort> address() {
        return server.map(ClassroomServer::address);
    }

    /** Returns the address of the web page, or empty if no server is running. */
    Optional<URI> page() {
        return server.map(ClassroomServer::page);
    }

    /** Returns why the latest start failed, if it did. */
    Optional<Problem> problem() {
        return problem;
    }

    ClassState state() {
        return server.map(running -> running.roster().state(nanoTime.getAsLong()))
                .orElse(ClassState.EMPTY);
    }
}
