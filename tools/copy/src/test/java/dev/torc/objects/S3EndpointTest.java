package dev.torc.objects;

import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.Map;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class S3EndpointTest {
    @ParameterizedTest
    @ValueSource(strings = {"minio:9000", "10.0.0.1:9000", "s3.example", "ftp://s3.example", "http://a b"})
    void anEndpointThatIsNoHttpAddressIsNamed(String value) {
        assertThatThrownBy(() -> S3Store.endpoint(Map.of("AWS_ENDPOINT_URL", value)))
                .hasMessageStartingWith("AWS_ENDPOINT_URL " + value + " (expected: http://");
    }
}
