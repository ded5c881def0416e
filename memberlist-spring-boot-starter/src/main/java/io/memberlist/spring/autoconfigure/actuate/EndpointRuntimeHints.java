package io.memberlist.spring.autoconfigure.actuate;

import org.jspecify.annotations.Nullable;
import org.springframework.aot.hint.BindingReflectionHintsRegistrar;
import org.springframework.aot.hint.RuntimeHints;
import org.springframework.aot.hint.RuntimeHintsRegistrar;

/** Registers the endpoint's responses for reflection, so that a native image can serialize them. */
final class EndpointRuntimeHints implements RuntimeHintsRegistrar {

  @Override
  public void registerHints(RuntimeHints hints, @Nullable ClassLoader classLoader) {
    var registrar = new BindingReflectionHintsRegistrar();
    registrar.registerReflectionHints(
        hints.reflection(), MemberlistDescriptor.class, EventDescriptor.class);
    registrar.registerReflectionHints(
        hints.reflection(), OperationDescriptors.class.getDeclaredClasses());
  }
}
