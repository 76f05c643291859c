package glomers.core.runtime.wire;

import glomers.core.message.Body;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;

/** Finds the records of a family of messages, and their names on the wire. */
public final class MessageTypes {
  private MessageTypes() {}

  /**
   * Returns the records of an interface that is sealed or has {@code @JsonSubTypes}. Any other type
   * is its own only member.
   */
  public static <B extends Body> List<Class<? extends B>> membersOf(Class<B> family) {
    List<Class<?>> subtypes = subtypesOf(family);
    if (subtypes.isEmpty()) {
      return List.of(family);
    }
    List<Class<? extends B>> members = new ArrayList<>();
    for (Class<?> subtype : subtypes) {
      members.addAll(membersOf(subtype.asSubclass(family)));
    }
    return members;
  }

  private static List<Class<?>> subtypesOf(Class<?> family) {
    if (family.isSealed()) {
      return List.of(family.getPermittedSubclasses());
    }
    return family.isInterface() ? TypeAnnotations.listedSubtypes(family) : List.of();
  }

  /** Returns the names under which a type is read, starting with the name that is written. */
  public static List<String> namesOf(Class<? extends Body> type) {
    var codec = BodyCodecs.of(type);
    return codec.isPresent() ? List.of(codec.get().verb()) : TypeAnnotations.namesOf(type);
  }

  /** Returns the name under which a body is written. */
  public static String nameOf(Body body) {
    return body instanceof EncodedBody encoded ? encoded.type : nameOf(body.getClass());
  }

  /**
   * Returns the name under which a type is written.
   *
   * @throws IllegalArgumentException if the type has no name
   */
  public static String nameOf(Class<? extends Body> type) {
    List<String> names = namesOf(type);
    if (names.isEmpty()) {
      throw new IllegalArgumentException(
          type.getName() + (type.isInterface() ? " must be sealed" : " needs a @JsonTypeName"));
    }
    return names.get(0);
  }

  /**
   * Adds the records of a family to a table, under each of their names.
   *
   * @throws IllegalArgumentException if a record has no name, or the name of another record
   */
  public static <B extends Body> void register(
      Class<? extends B> family, Map<String, Class<? extends B>> typesByName) {
    for (Class<? extends B> member : membersOf(family)) {
      nameOf(member); // fails at startup rather than at the first message
      for (String name : namesOf(member)) {
        Class<?> other = typesByName.put(name, member);
        if (other != null && other != member) {
          throw new IllegalArgumentException(
              String.format(
                  Locale.ROOT,
                  "`%s` and `%s` are both named \"%s\"; rename your message type",
                  member.getSimpleName(),
                  other.getSimpleName(),
                  name));
        }
      }
    }
  }
}
