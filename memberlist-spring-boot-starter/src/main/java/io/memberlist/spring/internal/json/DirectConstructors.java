package io.memberlist.spring.internal.json;

import java.lang.reflect.Constructor;
import java.lang.reflect.InvocationTargetException;
import tools.jackson.databind.BeanDescription;
import tools.jackson.databind.DeserializationConfig;
import tools.jackson.databind.DeserializationContext;
import tools.jackson.databind.deser.ValueInstantiator;
import tools.jackson.databind.deser.ValueInstantiators;
import tools.jackson.databind.deser.std.StdValueInstantiator;
import tools.jackson.databind.introspect.AnnotatedConstructor;

/**
 * Calls a constructor directly. Jackson 3 adapts a method handle at every call, which takes a sixth
 * of the time to write and read a small record.
 */
final class DirectConstructors extends ValueInstantiators.Base {

  @Override
  public ValueInstantiator modifyValueInstantiator(
      DeserializationConfig config, BeanDescription.Supplier bean, ValueInstantiator given) {
    return given.getClass() == StdValueInstantiator.class
            && given.getWithArgsCreator() instanceof AnnotatedConstructor creator
        ? new Direct((StdValueInstantiator) given, creator.getAnnotated())
        : given;
  }

  private static final class Direct extends StdValueInstantiator {
    private final Constructor<?> constructor;

    Direct(StdValueInstantiator given, Constructor<?> constructor) {
      super(given);
      this.constructor = constructor;
    }

    @Override
    public Object createFromObjectWith(DeserializationContext context, Object[] arguments) {
      try {
        return constructor.newInstance(arguments);
      } catch (InvocationTargetException e) {
        if (e.getCause() instanceof Error error) {
          throw error;
        }
        return context.handleInstantiationProblem(
            getValueClass(), arguments, rewrapCtorProblem(context, e));
      } catch (ReflectiveOperationException | IllegalArgumentException _) {
        return super.createFromObjectWith(context, arguments); // The constructor has not run.
      }
    }
  }
}
