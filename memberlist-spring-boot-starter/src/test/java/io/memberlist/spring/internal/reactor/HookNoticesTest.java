package io.memberlist.spring.internal.reactor;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.springframework.boot.test.system.CapturedOutput;
import org.springframework.boot.test.system.OutputCaptureExtension;

@ExtendWith(OutputCaptureExtension.class)
class HookNoticesTest {

  @Test
  void theHooksKnowTheReactorOfThisBuild(CapturedOutput output) {
    HookNotices.installed();

    assertThat(output).contains("reactor-hooks=false").doesNotContain("not written for");
  }

  @Test
  void anotherVersionOrARenamedClassIsAWarning(CapturedOutput output) {
    HookNotices.warnIfUnknown("4.0.0", name -> true);
    HookNotices.warnIfUnknown(null, name -> !name.equals("MonoZip"));

    assertThat(output).contains("version 4.0.0", "missing [MonoZip]");
  }

  @Test
  void aClassOrFieldThatReactorLacksIsNoticed() {
    assertThat(HookNotices.exists("MonoZipper")).isFalse();
    assertThat(HookNotices.exists("MonoUsing#factory")).isFalse();
  }
}
