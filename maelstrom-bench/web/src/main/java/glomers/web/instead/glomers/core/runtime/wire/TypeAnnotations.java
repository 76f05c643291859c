package glomers.web.instead.glomers.core.runtime.wire;

import glomers.core.message.Body;
import java.util.List;

/**
 * A stub without reflection. In the browser, all families are sealed, and all bodies have a codec.
 */
final class TypeAnnotations {
  private TypeAnnotations() {}

  static List<String> namesOf(Class<? extends Body> type) {
    return List.of();
  }

  static List<Class<?>> listedSubtypes(Class<?> family) {
    return List.of();
  }
}
