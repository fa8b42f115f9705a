package dev.torc.spring.versions;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.torc.spring.TorcProperties;
import dev.torc.testing.TestServer;
import dev.torc.testing.WithTorc;
import org.junit.jupiter.api.RepeatedTest;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.beans.factory.annotation.Value;
import org.springframework.boot.context.properties.EnableConfigurationProperties;
import org.springframework.context.annotation.Bean;
import org.springframework.data.redis.connection.lettuce.LettuceConnectionFactory;
import org.springframework.data.redis.core.StringRedisTemplate;
import org.springframework.test.annotation.DirtiesContext;
import org.springframework.test.context.ContextConfiguration;
import org.springframework.test.context.ContextHierarchy;
import org.springframework.test.context.TestContextManager;
import org.springframework.test.context.junit.jupiter.SpringExtension;

@Tag("large")
@ExtendWith(SpringExtension.class)
@ContextHierarchy({
    @ContextConfiguration(classes = HierarchyTest.Parent.class),
    @ContextConfiguration(classes = HierarchyTest.Child.class)
})
@WithTorc
@DirtiesContext
class HierarchyTest {
    static class Parent {
        @Bean
        LettuceConnectionFactory connections(@Value("${spring.data.redis.port}") int port) {
            return new LettuceConnectionFactory("127.0.0.1", port);
        }
    }

    static class Child {}

    @RepeatedTest(2)
    void allLevelsShareOneServer(@Autowired LettuceConnectionFactory connections, @Autowired TestServer server) {
        assertThat(new StringRedisTemplate(connections).opsForValue().increment("visits")).isOne();
        assertThat(connections.getPort()).isEqualTo(server.port());
    }

    @ContextHierarchy(@ContextConfiguration(classes = Unannotated.class))
    @EnableConfigurationProperties(TorcProperties.class)
    static class Unannotated {}

    @ContextHierarchy(@ContextConfiguration(classes = Child.class))
    @WithTorc
    static class Annotated extends Unannotated {}

    @Test
    void connectionSettingsInALevelWithoutTheAnnotationAreRefused() {
        assertThatThrownBy(new TestContextManager(Annotated.class).getTestContext()::getApplicationContext)
                .hasStackTraceContaining("Move @WithTorc");
    }
}
