package io.memberlist.spring.internal.events;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.util.ArrayList;
import org.junit.jupiter.api.Test;
import org.springframework.asm.ClassReader;
import org.springframework.asm.ClassVisitor;
import org.springframework.asm.MethodVisitor;
import org.springframework.asm.SpringAsmInfo;

class EventIdsTest {

  /** A secure random number reads a file, which BlockHound forbids on a thread of Reactor. */
  @Test
  void theRandomPartIsDrawnBeforeAnythingIsPublished() throws IOException {
    var callers = new ArrayList<String>();
    var visitor =
        new ClassVisitor(SpringAsmInfo.ASM_VERSION) {
          @Override
          public MethodVisitor visitMethod(
              int access, String caller, String descriptor, String signature, String[] thrown) {
            return new MethodVisitor(SpringAsmInfo.ASM_VERSION) {
              @Override
              public void visitMethodInsn(
                  int opcode, String owner, String name, String type, boolean isInterface) {
                if (name.equals("randomUUID")) {
                  callers.add(caller);
                }
              }
            };
          }
        };

    try (var bytes = EventWriter.class.getResourceAsStream("EventWriter.class")) {
      new ClassReader(bytes).accept(visitor, 0);
    }

    assertThat(callers).containsExactly("<init>");
  }
}
