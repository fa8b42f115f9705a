package dev.torc.packaging;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class PackageOptionsTest {
    @ParameterizedTest
    @CsvSource({
        "--rpm, 'expected: --archive, --deb or --image'",
        "--image --base, expected: the name of an image",
        "--name --image, expected: the name of an image",
        "--deb --name=mine, need --image"
    })
    void wrongOptionsAreNamed(String options, String message) throws Exception {
        ProcessBuilder builder = new ProcessBuilder(Packages.LAUNCHER, "package");
        builder.command().addAll(List.of(options.split(" ")));
        Process process = builder.start();

        assertThat(process.errorReader().readAllAsString()).contains(message);
        assertThat(process.waitFor()).isEqualTo(2);
    }
}
