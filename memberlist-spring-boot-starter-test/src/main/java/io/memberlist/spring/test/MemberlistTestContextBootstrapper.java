package io.memberlist.spring.test;

import org.springframework.boot.test.autoconfigure.TestSliceTestContextBootstrapper;

/** Bootstraps the contexts of {@link MemberlistTest}. */
final class MemberlistTestContextBootstrapper
    extends TestSliceTestContextBootstrapper<MemberlistTest> {

  MemberlistTestContextBootstrapper() {}
}
