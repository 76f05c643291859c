package glomers.core.runtime.wire;

import com.fasterxml.jackson.annotation.JsonFormat;
import java.math.BigInteger;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import tools.jackson.core.JacksonException;
import tools.jackson.core.JacksonException.Reference;
import tools.jackson.core.JsonParser;
import tools.jackson.core.JsonToken;
import tools.jackson.core.exc.StreamConstraintsException;
import tools.jackson.core.exc.StreamReadException;
import tools.jackson.databind.JavaType;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.exc.InvalidDefinitionException;
import tools.jackson.databind.exc.ValueInstantiationException;
import tools.jackson.databind.introspect.BeanPropertyDefinition;
import tools.jackson.databind.introspect.ClassIntrospector;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.util.ClassUtil;

/**
 * Explains a rejected request in its client's terms: which field is wrong, and which JSON belongs
 * there. This class runs only after Jackson has failed, so it never decides what is accepted.
 */
final class RequestErrors {

  private static final Map<Class<?>, String> SCALARS =
      Map.of(
          String.class, "a string",
          Boolean.class, "true or false",
          Long.class, "a 64-bit integer",
          Integer.class, "a 32-bit integer",
          Short.class, "a 16-bit integer",
          Byte.class, "an 8-bit integer",
          BigInteger.class, "an integer",
          JsonNode.class, "any JSON value");

  private final JsonMapper mapper;
  private final JavaType requestType;
  private final Map<String, JsonToken> firstTokenByField = new HashMap<>();

  RequestErrors(JsonMapper mapper, Inbound.RawBody body, Class<?> requestType) {
    this.mapper = mapper;
    this.requestType = mapper.constructType(requestType);
    try (JsonParser in = mapper.createParser(body.bytes(), body.offset(), body.length())) {
      in.nextToken();
      for (String field = in.nextName(); field != null; field = in.nextName()) {
        firstTokenByField.put(field, in.nextToken());
        in.skipChildren();
      }
    }
  }

  /** Returns nothing if no field is to blame, or if the program's own code has the explanation. */
  Optional<String> explain(JacksonException e) {
    if (e instanceof InvalidDefinitionException) {
      return Optional.empty();
    }
    List<Reference> path = e.getPath();
    String field = path.isEmpty() ? "the request" : nameOf(path);
    if (e instanceof StreamConstraintsException) {
      return Optional.of(field + " exceeds " + JsonLimits.REQUESTS.describe());
    }
    if (isUnreadableToken(e)) {
      return Optional.of(field + " contains a number that is out of range, or invalid UTF-8");
    }
    if (e instanceof ValueInstantiationException
        && e.getCause() instanceof IllegalArgumentException refusal) {
      return path.isEmpty()
          ? Optional.empty()
          : Optional.of(field + " is invalid: " + refusal.getMessage());
    }
    if (path.isEmpty()) {
      return findAbsentField();
    }
    JavaType type = typeAt(path);
    return Optional.of(
        isAbsent(path.getFirst().getPropertyName(), type)
            ? describeAbsent(field, type)
            : field + " must be " + describe(type));
  }

  /** Recognizes the parser's failure on a value that the first pass has only skipped. */
  private static boolean isUnreadableToken(JacksonException e) {
    return e.getClass() == StreamReadException.class && e.processor() instanceof JsonParser;
  }

  /** Finds the field that a constructor or {@link Completeness} has missed. */
  private Optional<String> findAbsentField() {
    return fieldsOf(requestType).stream()
        .filter(field -> Completeness.requires(requestType.getRawClass(), field.getInternalName()))
        .filter(field ->
            !field.getPrimaryType().isPrimitive() && !field.getPrimaryType().isReferenceType())
        .filter(field -> isAbsent(field.getName(), field.getPrimaryType()))
        .findFirst()
        .map(field -> describeAbsent("'" + field.getName() + "'", field.getPrimaryType()));
  }

  private boolean isAbsent(String field, JavaType type) {
    JsonToken token = firstTokenByField.get(field);
    return token == null || token == JsonToken.VALUE_NULL && !type.hasRawClass(JsonNode.class);
  }

  private String describeAbsent(String field, JavaType type) {
    String problem = type.hasRawClass(JsonNode.class) ? " is missing" : " is missing or null";
    return field + problem + "; expected " + describe(type);
  }

  /** Returns a name such as {@code 'topology.n0[1]'}. */
  private static String nameOf(List<Reference> path) {
    StringBuilder name = new StringBuilder();
    for (Reference step : path) {
      if (step.getPropertyName() == null) {
        name.append('[').append(step.getIndex()).append(']');
      } else {
        name.append(name.isEmpty() ? "" : ".").append(step.getPropertyName());
      }
    }
    return "'" + JsonMessageCodec.shorten(name.toString()) + "'";
  }

  private JavaType typeAt(List<Reference> path) {
    JavaType type = requestType;
    for (Reference step : path) {
      type =
          type.isContainerType()
              ? type.getContentType()
              : typeOfField(type, step.getPropertyName());
      type = type.isReferenceType() ? type.getReferencedType() : type;
    }
    return type;
  }

  private JavaType typeOfField(JavaType owner, String name) {
    return fieldsOf(owner).stream()
        .filter(field -> field.getName().equals(name))
        .map(BeanPropertyDefinition::getPrimaryType)
        .findFirst()
        .orElseGet(() -> mapper.constructType(Object.class));
  }

  private List<BeanPropertyDefinition> fieldsOf(JavaType type) {
    ClassIntrospector classes = mapper.deserializationConfig().classIntrospectorInstance();
    return classes
        .introspectForDeserialization(type, classes.introspectClassAnnotations(type))
        .findProperties();
  }

  private String describe(JavaType type) {
    Class<?> boxed =
        type.isPrimitive() ? ClassUtil.wrapperType(type.getRawClass()) : type.getRawClass();
    JsonFormat format = boxed.getAnnotation(JsonFormat.class);
    if (SCALARS.containsKey(boxed)) {
      return SCALARS.get(boxed);
    } else if (Number.class.isAssignableFrom(boxed)) {
      return "a number";
    } else if (type.isEnumType()) {
      return "one of " + mapper.writeValueAsString(boxed.getEnumConstants());
    } else if (type.isCollectionLikeType()
        || type.isArrayType()
        || format != null && format.shape() == JsonFormat.Shape.ARRAY) {
      return "an array";
    }
    return type.isMapLikeType() || type.isRecordType()
        ? "an object"
        : "a value of its declared type";
  }
}
