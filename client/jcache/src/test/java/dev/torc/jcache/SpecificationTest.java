package dev.torc.jcache;

import org.junit.platform.suite.api.SelectPackages;
import org.junit.platform.suite.api.Suite;

/** The JSR-107 compatibility kit, run against {@link ServerForSpecification}. */
@Suite
@SelectPackages({"org.jsr107.tck", "javax.cache"})
class SpecificationTest {}
