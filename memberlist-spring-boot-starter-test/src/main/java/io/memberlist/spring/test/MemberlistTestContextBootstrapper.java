package io.memberlist.spring.test;

import org.springframework.boot.test.context.SpringBootTestContextBootstrapper;
import org.springframework.test.context.TestContextAnnotationUtils;

/** Bootstraps the contexts of {@link MemberlistTest}. */
final class MemberlistTestContextBootstrapper extends SpringBootTestContextBootstrapper {

  MemberlistTestContextBootstrapper() {}

  @Override
  protected String[] getProperties(Class<?> testClass) {
    var slice = TestContextAnnotationUtils.findMergedAnnotation(testClass, MemberlistTest.class);
    return slice == null ? new String[0] : slice.properties();
  }
}
