package io.github.kafkak3s.node.internals;

import java.lang.reflect.Field;
import java.lang.reflect.Modifier;
import java.util.Optional;

/** Reflective calls that throw {@link KafkaInternalsException}. */
final class Reflection {
  /** A gauge refers to its owner through at most this many wrappers and lambdas. */
  private static final int MAX_DEPTH = 3;

  interface Access<T> {
    T run() throws ReflectiveOperationException;
  }

  private Reflection() {}

  static <T> T access(Access<T> access) {
    try {
      return access.run();
    } catch (ReflectiveOperationException e) {
      throw new KafkaInternalsException(e);
    }
  }

  static Object call(Object target, String getter) {
    return access(() -> target.getClass().getMethod(getter).invoke(target));
  }

  static Object call(Object target, String method, Class<?> parameter, Object argument) {
    return access(() -> target.getClass().getMethod(method, parameter).invoke(target, argument));
  }

  static Class<?> load(String className) {
    return access(() -> Class.forName(className));
  }

  /** Converts a collection of Java or of Scala. Kafka is moving its classes from Scala to Java. */
  static Iterable<?> asIterable(Object collection) {
    if (collection instanceof Iterable) {
      return (Iterable<?>) collection;
    }
    return (Iterable<?>) access(() -> load("scala.collection.JavaConverters")
        .getMethod("asJavaIterable", load("scala.collection.Iterable"))
        .invoke(null, collection));
  }

  /** Returns the object of a class to which a gauge refers. */
  static Object findOwner(Object gauge, String simpleClassName) {
    return access(() -> findOwner(gauge, "." + simpleClassName, MAX_DEPTH))
        .orElseThrow(
            () -> new KafkaInternalsException("No gauge refers to the " + simpleClassName));
  }

  private static Optional<Object> findOwner(Object object, String classSuffix, int depth)
      throws IllegalAccessException {
    if (object == null || depth < 0) {
      return Optional.empty();
    }
    if (object.getClass().getName().endsWith(classSuffix)) {
      return Optional.of(object);
    }
    for (Field field : object.getClass().getDeclaredFields()) {
      if (!Modifier.isStatic(field.getModifiers()) && field.trySetAccessible()) {
        Optional<Object> owner = findOwner(field.get(object), classSuffix, depth - 1);
        if (owner.isPresent()) {
          return owner;
        }
      }
    }
    return Optional.empty();
  }
}
