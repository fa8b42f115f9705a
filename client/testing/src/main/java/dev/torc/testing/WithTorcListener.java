package dev.torc.testing;

import org.springframework.test.annotation.DirtiesContext.HierarchyMode;
import org.springframework.test.context.TestContext;
import org.springframework.test.context.TestContextAnnotationUtils;
import org.springframework.test.context.support.AbstractTestExecutionListener;
import org.springframework.test.context.support.DependencyInjectionTestExecutionListener;

/**
 * Implements {@link WithTorc#reset}. A damaged server is discarded with its application context, so that the next test
 * does not depend on when clients reconnect.
 */
final class WithTorcListener extends AbstractTestExecutionListener {
    /** Runs after {@code @DirtiesContext} (1500), and before mocks and dependencies are injected. */
    @Override
    public int getOrder() {
        return 1600;
    }

    @Override
    public void beforeTestMethod(TestContext test) {
        if (!reset(test)) {
            test.getApplicationContext().getBean(StartupState.class).restore(); // marks the new context as used
        }
    }

    /** Resets early too, because Spring does not inject the enclosing instance of a nested test again. */
    @Override
    public void afterTestMethod(TestContext test) {
        if (test.hasApplicationContext()) {
            reset(test);
        }
    }

    private static boolean reset(TestContext test) {
        WithTorc wanted = TestContextAnnotationUtils.findMergedAnnotation(test.getTestClass(), WithTorc.class);
        if (wanted == null
                || !wanted.reset()
                || test.getApplicationContext().getBean(StartupState.class).restore()) {
            return true;
        }
        test.markApplicationContextDirty(HierarchyMode.EXHAUSTIVE);
        test.setAttribute(DependencyInjectionTestExecutionListener.REINJECT_DEPENDENCIES_ATTRIBUTE, true);
        return false;
    }
}
