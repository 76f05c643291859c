package glomers.core.runtime.wire;

import glomers.core.json.BodyCodec;
import glomers.core.message.Body;
import java.util.Optional;

/** Looks up the codec that was generated for a body's record type. Thread-safe. */
public final class BodyCodecs {

  /** A codec's name is the record's binary name, with {@code _} for {@code $}, plus this suffix. */
  private static final String SUFFIX = "_Codec";

  private static final ClassValue<Optional<BodyCodec<?>>> BY_BODY =
      new ClassValue<>() {
        @Override
        protected Optional<BodyCodec<?>> computeValue(Class<?> body) {
          return load(body);
        }
      };

  private BodyCodecs() {}

  /** Returns a type's codec, or nothing if the annotation processor generated none. */
  @SuppressWarnings("unchecked") // the naming scheme ties the codec to this record type
  public static <B extends Body> Optional<BodyCodec<B>> of(Class<B> body) {
    return (Optional<BodyCodec<B>>) (Optional<?>) BY_BODY.get(body);
  }

  /** Returns the codec of a body's class, if it has one. */
  @SuppressWarnings("unchecked") // getClass() of a B is a Class<B>
  public static <B extends Body> Optional<BodyCodec<B>> ofClassOf(B body) {
    return of((Class<B>) body.getClass());
  }

  private static Optional<BodyCodec<?>> load(Class<?> body) {
    try {
      String name = body.getName().replace('$', '_') + SUFFIX;
      Class<?> codec = Class.forName(name, true, body.getClassLoader());
      if (codec.getClassLoader() != body.getClassLoader()) {
        // Java's source launcher has compiled its own copy of the record, which the codec does not
        // know.
        return Optional.empty();
      }
      var constructor = codec.getDeclaredConstructor();
      constructor.setAccessible(true);
      return Optional.of((BodyCodec<?>) constructor.newInstance());
    } catch (ClassNotFoundException e) {
      return Optional.empty();
    } catch (ReflectiveOperationException e) {
      throw new IllegalStateException("the codec of " + body + " cannot be used", e);
    }
  }
}
