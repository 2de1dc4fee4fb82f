package io.ticketing.app.operations.support.doctor;

import io.ticketing.app.operations.platform.words.AppProblem;
import io.ticketing.net.BlockingDialer;
import io.ticketing.net.Hop;
import io.ticketing.problem.Problem;
import io.ticketing.protocol.HostPort;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.Proxy;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.security.cert.CertificateException;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.ExecutionException;
import javax.net.ssl.SSLException;
import javax.net.ssl.SSLSocket;
import javax.net.ssl.SSLSocketFactory;

/**
 * Identifies the service on a port that did not send Ticketing's greeting, by trying HTTP, TLS and Ticketing's observer
 * protocol in turn.
 */
final class OtherServiceProbe {
    private static final byte[] WEB_REQUEST =
            "GET / HTTP/1.0\r\nConnection: close\r\n\r\n".getBytes(StandardCharsets.US_ASCII);
    private static final String WEB_ANSWER = "HTTP/";

    private final HostPort address;
    private final DoctorRequest request;

    OtherServiceProbe(HostPort address, DoctorRequest request) {
        this.address = address;
        this.request = request;
    }

    /** Returns what the service is and how to connect instead, or empty if it cannot be identified. */
    Optional<Problem> advice() throws InterruptedException {
        if (isWebServer()) {
            return Optional.of(AppProblem.of("doctor.port.web"));
        }
        if (speaksTls()) {
            return Optional.of(AppProblem.of("doctor.port.tls"));
        }
        return isObserverPort() ? Optional.of(AppProblem.of("doctor.port.observer")) : Optional.empty();
    }

    private boolean isWebServer() throws InterruptedException {
        try (Socket socket = dial()) {
            socket.getOutputStream().write(WEB_REQUEST);
            byte[] start = socket.getInputStream().readNBytes(WEB_ANSWER.length());
            return new String(start, StandardCharsets.US_ASCII).equals(WEB_ANSWER);
        } catch (IOException silent) {
            return false;
        }
    }

    private Socket dial() throws IOException, InterruptedException {
        try {
            return switch (request.tunnel()
                    .clientRoute()
                    .hopTo(address)
                    .toCompletableFuture()
                    .get()) {
                case Hop.Direct(HostPort next) -> dial(next, (one, millis) -> connect(Proxy.NO_PROXY, one, millis));
                case Hop.Socks(HostPort proxy, HostPort far) ->
                    dial(
                            proxy,
                            (one, millis) -> connect(
                                    new Proxy(Proxy.Type.SOCKS, one),
                                    InetSocketAddress.createUnresolved(far.host(), far.port()),
                                    millis));
            };
        } catch (ExecutionException noRoute) {
            throw new IOException(noRoute);
        }
    }

    private Socket dial(HostPort next, BlockingDialer.Connector<Socket> connector) throws IOException {
        return BlockingDialer.connect(
                List.of(InetAddress.getAllByName(next.host())), next.port(), request.timeout(), connector);
    }

    private Socket connect(Proxy proxy, InetSocketAddress server, int timeoutMillis) throws IOException {
        Socket socket = new Socket(proxy);
        try {
            socket.setSoTimeout((int) request.timeout().toMillis());
            socket.connect(server, timeoutMillis);
            return socket;
        } catch (IOException failed) {
            socket.close();
            throw failed;
        }
    }

    /** Returns whether the port uses TLS. An untrusted certificate proves that just as well as a trusted one. */
    private boolean speaksTls() throws InterruptedException {
        SSLSocketFactory tls = (SSLSocketFactory) SSLSocketFactory.getDefault();
        try (Socket plain = dial();
                SSLSocket socket = (SSLSocket) tls.createSocket(plain, address.host(), address.port(), true)) {
            socket.startHandshake();
            return true;
        } catch (SSLException refused) {
            return refused.getCause() instanceof CertificateException;
        } catch (IOException silent) {
            return false;
        }
    }

    private boolean isObserverPort() throws InterruptedException {
        try (ObserverProbe probe = new ObserverProbe(address, request.tunnel().clientRoute(), request)) {
            return probe.isObserverPort();
        }
    }
}
