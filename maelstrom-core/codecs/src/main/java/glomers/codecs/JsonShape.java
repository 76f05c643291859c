package glomers.codecs;

import java.util.List;
import javax.lang.model.type.TypeMirror;

/** The JSON representation of a Java type, in terms of the types that it contains. */
sealed interface JsonShape {

  /** An {@code Optional}, represented as its content or as null. */
  record Nullable(TypeMirror content) implements JsonShape {}

  /** A list, represented as an array of any length. */
  record Sequence(TypeMirror element) implements JsonShape {}

  /** A map, represented as an object with arbitrary keys and read into the given class. */
  record Dictionary(String implementation, TypeMirror value) implements JsonShape {}

  /** An enum without {@code @JsonValue}, represented as {@code Values.nameOf} describes. */
  record Label() implements JsonShape {}

  /** An enum, represented as the string that the given method returns for the constant. */
  record Constant(String method) implements JsonShape {}

  /** A record, represented as an array of its components. */
  record Tuple(List<Property> properties) implements JsonShape {}

  /** A record, represented as an object. */
  record Struct(List<Property> properties) implements JsonShape {}

  /**
   * A type that is converted to and from another type, and uses that type's representation.
   *
   * @param conversion a Java expression with a {@code %s} placeholder for its operand. It converts
   *     from the other type when reading, and to the other type when writing.
   */
  record Converted(TypeMirror other, String conversion) implements JsonShape {}

  /** A record component and its JSON key. */
  record Property(String component, TypeMirror type, String key, Presence presence) {}

  /** Whether a key is required, and what a missing key means. */
  enum Presence {
    REQUIRED,

    /** An {@code Optional} or {@code OptionalLong}, which is empty if the key is missing. */
    OPTIONAL,

    /** A string that is empty if the key is missing or null. */
    EMPTY_IF_ABSENT,

    /** A boolean whose key is omitted when the value is {@code false}. */
    OMITTED_IF_FALSE
  }
}
