package io.ticketing.recording;

import static org.assertj.core.api.Assertions.assertThatCode;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.ticketing.problem.ProblemException;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.util.zip.DeflaterOutputStream;
import org.junit.jupiter.api.Test;

class BlockTest {
    private static final int MIB = 1024 * 1024;

    @Test
    void aBlockMayInflateToTheLimitAndNotAByteMore() {
        assertThatCode(() -> BlockFrame.requireInflatedAtMost(bodyOf(MIB), 1)).doesNotThrowAnyException();
        assertThatThrownBy(() -> BlockFrame.requireInflatedAtMost(bodyOf(MIB + 1), 1))
                .isInstanceOf(ProblemException.class)
                .hasMessageContaining("more than the limit of 1 MiB");
    }

    private static byte[] bodyOf(int inflatedBytes) throws IOException {
        ByteArrayOutputStream body = new ByteArrayOutputStream();
        body.write(new byte[Block.BODY_HEAD_BYTES]);
        try (DeflaterOutputStream deflated = new DeflaterOutputStream(body)) {
            deflated.write(new byte[inflatedBytes]);
        }
        return body.toByteArray();
    }
}
