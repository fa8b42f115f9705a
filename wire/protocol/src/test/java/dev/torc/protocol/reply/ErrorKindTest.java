package dev.torc.protocol.reply;

import static org.assertj.core.api.Assertions.assertThat;

import dev.torc.memory.Memory;
import dev.torc.memory.NativeBuffer;
import dev.torc.protocol.reply.ErrorKind.Outcome;
import java.nio.charset.StandardCharsets;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ErrorKindTest {
    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            MOVED 1 a:1 | NOT_EXECUTED | true
            ASK 1 a:1 | NOT_EXECUTED | true
            READONLY You can't write | NOT_EXECUTED | true
            ERR WAITAOF cannot be used with replica instances. Send it | NOT_EXECUTED | true
            LOADING | NOT_EXECUTED | true
            UNBLOCKED force unblock from blocking operation | NOT_EXECUTED | true
            BUSY running a script | NOT_EXECUTED | false
            NOREPLICAS Not enough good replicas | NOT_EXECUTED | false
            QUOTA user 'a' may send 5 requests per second | NOT_EXECUTED | false
            ERR not executed: the primary is changing | NOT_EXECUTED | false
            UNCERTAIN the write was made here | UNKNOWN | false
            PARTIAL 1 of 2 parts failed | UNKNOWN | false
            ERR not executed: the request does not fit in the proxy's buffers | FAILED | false
            ERR WAITAOF cannot be used when numlocal is set | FAILED | false
            UNBLOCKED client unblocked via CLIENT UNBLOCK | FAILED | false
            BUSYKEY Target key name already exists | FAILED | false
            WRONGPASS invalid username-password pair | FAILED | false
            OOM command not allowed | FAILED | false
            ERR MOVED 1 a:1 | FAILED | false
            LOAD | FAILED | false
            '' | FAILED | false
            """)
    void anErrorHasTheSameKindAsTextAndAsAReply(String error, Outcome outcome, boolean isHidden) {
        ErrorKind kind = ErrorKind.of(error);
        assertThat(kind.outcome()).isEqualTo(outcome);
        assertThat(kind.isHiddenByProxy()).isEqualTo(isHidden);

        byte[] reply = ("-" + error + "\r\n").getBytes(StandardCharsets.ISO_8859_1);
        try (NativeBuffer buffer = NativeBuffer.confined(reply.length)) {
            Memory.copy(reply, 0, buffer.address(), reply.length);
            assertThat(ErrorKind.ofReply(buffer.address(), reply.length)).isEqualTo(kind);
        }
    }
}
