package glomers.codecs;

import glomers.codecs.JsonShape.Presence;
import glomers.codecs.JsonShape.Property;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import javax.annotation.processing.ProcessingEnvironment;
import javax.lang.model.element.PackageElement;
import javax.lang.model.element.TypeElement;
import javax.lang.model.type.TypeMirror;

/**
 * Generates the source of one message's {@code glomers.core.json.BodyCodec}, in the message's
 * package. The codec has a read method and a write method for each type in the message, derived
 * from the type's {@link JsonShape}.
 */
final class CodecSource {

  /** Maps each type that {@code Values} supports to the suffix of its read and write methods. */
  private static final Map<String, String> BUILT_IN_SUFFIXES =
      Map.of(
          "long", "Long",
          "java.lang.Long", "Long",
          "int", "Int",
          "java.lang.Integer", "Int",
          "boolean", "Boolean",
          "java.lang.Boolean", "Boolean",
          "java.lang.String", "String",
          "java.util.OptionalLong", "OptionalLong",
          "tools.jackson.databind.JsonNode", "Node");

  /** Keys that the runtime must read itself, so a codec must not consume them. */
  private static final Set<String> ENVELOPE_KEYS = Set.of("type", "msg_id", "in_reply_to");

  private static final String CLASS_TEMPLATE =
      """
      %s
      import static glomers.core.json.Values.*;
      import static tools.jackson.core.JsonToken.*;

      /** Generated from the record {@link %3$s} and its annotations. */
      final class %2$s implements glomers.core.json.BodyCodec<%3$s> {

        @Override
        public String verb() {
          return "%4$s";
        }

        @Override
        public %3$s readKeys(tools.jackson.core.JsonParser in, glomers.core.json.OtherKeys others) {
      %5$s  }

        @Override
        public void writeKeys(%3$s value, tools.jackson.core.JsonGenerator out) {
      %6$s  }
      %7$s}
      """;

  private static final String METHODS_TEMPLATE =
      """

        private static %1$s read%2$s(tools.jackson.core.JsonParser in) {
      %3$s  }

        private static void write%2$s(%1$s value, tools.jackson.core.JsonGenerator out) {
          if (value == null) {
            out.writeNull();
            return;
          }
      %4$s  }
      """;

  final String className;
  final String code;

  private final ShapeResolver shapes;
  private final Map<String, String> suffixByType = new HashMap<>(BUILT_IN_SUFFIXES);
  private final List<String> methods = new ArrayList<>();

  CodecSource(ProcessingEnvironment env, TypeElement body) throws UnsupportedTypeException {
    PackageElement codecPackage = env.getElementUtils().getPackageOf(body);
    shapes = new ShapeResolver(env, codecPackage);
    JsonShape shape = shapes.forReading(body.asType());
    if (!(shape instanceof JsonShape.Struct(List<Property> properties))) {
      throw new UnsupportedTypeException("a message that is not a JSON object");
    }
    if (properties.stream().map(Property::key).anyMatch(ENVELOPE_KEYS::contains)) {
      throw new UnsupportedTypeException("the reserved keys type, msg_id and in_reply_to");
    }
    // BodyCodecs finds the generated class by this naming convention.
    className = env.getElementUtils().getBinaryName(body).toString().replace('$', '_') + "_Codec";
    code =
        String.format(
            Locale.ROOT,
            CLASS_TEMPLATE,
            codecPackage.isUnnamed() ? "" : "package " + codecPackage.getQualifiedName() + ";\n",
            className.substring(className.lastIndexOf('.') + 1),
            body.asType(),
            ShapeResolver.requirePlainName(
                new JsonAnnotations(body).valueOf("JsonTypeName.value", "")),
            readKeys(body.asType(), properties, "others.read(key, in)").indent(4),
            writeKeys(properties).indent(4),
            String.join("", methods));
  }

  /** Returns an expression that reads a value, given a parser at the value's first token. */
  private String read(TypeMirror type) throws UnsupportedTypeException {
    return "read" + suffix(type) + "(in)";
  }

  /** Returns a statement that writes a value. */
  private String write(TypeMirror type, String value) throws UnsupportedTypeException {
    return "write" + suffix(type) + "(" + value + ", out);";
  }

  /** Returns the suffix of the type's read and write methods, generating them on first use. */
  private String suffix(TypeMirror type) throws UnsupportedTypeException {
    String suffix = suffixByType.get(type.toString());
    if (suffix == null) {
      suffix = Integer.toString(suffixByType.size() - BUILT_IN_SUFFIXES.size());
      suffixByType.put(type.toString(), suffix); // first, because the type may be recursive
      methods.add(
          String.format(
              Locale.ROOT,
              METHODS_TEMPLATE,
              type,
              suffix,
              reader(type).indent(4),
              writer(type).indent(4)));
    }
    return suffix;
  }

  private String reader(TypeMirror type) throws UnsupportedTypeException {
    return switch (shapes.forReading(type)) {
      case JsonShape.Nullable(TypeMirror content) ->
          String.format(
              Locale.ROOT,
              "return in.hasToken(VALUE_NULL) ? java.util.Optional.empty() : java.util.Optional.of(%s);",
              read(content));
      case JsonShape.Sequence(TypeMirror element) ->
          String.format(
              Locale.ROOT,
              """
              beginArray(in);
              %s value = new java.util.ArrayList<>();
              while (in.nextToken() != END_ARRAY) value.add(%s);
              return value;
              """,
              type,
              read(element));
      case JsonShape.Dictionary(String implementation, TypeMirror value) ->
          String.format(
              Locale.ROOT,
              """
              beginObject(in);
              %s value = new %s<>();
              for (String key = in.nextName(); key != null; key = in.nextName()) {
                in.nextToken();
                value.put(key, %s);
              }
              return value;
              """,
              type,
              implementation,
              read(value));
      case JsonShape.Label() -> "return readConstant(in, " + type + ".values());";
      case JsonShape.Constant(String method) ->
          String.format(
              Locale.ROOT,
              """
              String text = readString(in);
              for (var each : %s.values()) if (each.%s.equals(text)) return each;
              throw irregular(in);
              """,
              type,
              method);
      case JsonShape.Tuple(List<Property> properties) -> {
        var code = new StringBuilder("beginArray(in);\n");
        for (Property each : properties) {
          code.append("in.nextToken();\n");
          code.append(
              String.format(
                  Locale.ROOT,
                  "%s the_%s = %s;\n",
                  each.type(),
                  each.component(),
                  read(each.type())));
        }
        yield code + "endArray(in);\n" + construct(type, properties);
      }
      case JsonShape.Struct(List<Property> properties) ->
          "beginObject(in);\n" + readKeys(type, properties, "in.skipChildren()");
      case JsonShape.Converted(TypeMirror other, String conversion) ->
          "return " + String.format(Locale.ROOT, conversion, read(other)) + ";";
    };
  }

  private String writer(TypeMirror type) throws UnsupportedTypeException {
    return switch (shapes.forWriting(type)) {
      case JsonShape.Nullable(TypeMirror content) ->
          "if (value.isEmpty()) out.writeNull();\nelse " + write(content, "value.get()");
      case JsonShape.Sequence(TypeMirror element) ->
          String.format(
              Locale.ROOT,
              "out.writeStartArray();\nfor (var each : value) %s\nout.writeEndArray();",
              write(element, "each"));
      case JsonShape.Dictionary(String _, TypeMirror value) ->
          String.format(
              Locale.ROOT,
              """
              out.writeStartObject();
              for (var each : value.entrySet()) {
                out.writeName(each.getKey());
                %s
              }
              out.writeEndObject();
              """,
              write(value, "each.getValue()"));
      case JsonShape.Label() -> "out.writeString(nameOf(value, " + type + ".values()));";
      case JsonShape.Constant(String method) -> "out.writeString(value." + method + ");";
      case JsonShape.Tuple(List<Property> properties) -> {
        var code = new StringBuilder("out.writeStartArray();\n");
        for (Property each : properties) {
          code.append(write(each.type(), "value." + each.component() + "()")).append('\n');
        }
        yield code + "out.writeEndArray();";
      }
      case JsonShape.Struct(List<Property> properties) ->
          "out.writeStartObject();\n" + writeKeys(properties) + "out.writeEndObject();";
      case JsonShape.Converted(TypeMirror other, String conversion) ->
          write(other, String.format(Locale.ROOT, conversion, "value"));
    };
  }

  /** Returns statements that read keys up to the end of the object and construct the record. */
  private String readKeys(TypeMirror type, List<Property> properties, String onOtherKey)
      throws UnsupportedTypeException {
    var variables = new StringBuilder();
    var cases = new StringBuilder();
    var checks = new StringBuilder();
    for (Property each : properties) {
      String name = each.component();
      boolean defaultsToEmpty = each.presence() == Presence.EMPTY_IF_ABSENT;
      String reading =
          String.format(
              Locale.ROOT,
              "the_%s = %s;",
              name,
              defaultsToEmpty ? "readStringOrNull(in)" : read(each.type()));
      variables.append(
          String.format(Locale.ROOT, "%s the_%s = %s;\n", each.type(), name, initialValue(each)));
      if (each.presence() == Presence.REQUIRED) {
        variables.append(String.format(Locale.ROOT, "boolean has_%s = false;\n", name));
        reading += String.format(Locale.ROOT, " has_%s = true;", name);
        checks.append(String.format(Locale.ROOT, "if (!has_%s) throw irregular(in);\n", name));
      }
      cases.append(String.format(Locale.ROOT, "    case \"%s\" -> { %s }\n", each.key(), reading));
    }
    return String.format(
        Locale.ROOT,
        """
        %sfor (String key = in.nextName(); key != null; key = in.nextName()) {
          in.nextToken();
          switch (key) {
        %s    default -> %s;
          }
        }
        %s%s
        """,
        variables,
        cases,
        onOtherKey,
        checks,
        construct(type, properties));
  }

  private static String initialValue(Property property) {
    String type = property.type().toString();
    return switch (property.presence()) {
      case OPTIONAL -> type.replaceFirst("<.*", "") + ".empty()";
      case EMPTY_IF_ABSENT -> "\"\"";
      case OMITTED_IF_FALSE, REQUIRED ->
          type.equals("boolean") ? "false" : property.type().getKind().isPrimitive() ? "0" : "null";
    };
  }

  private static String construct(TypeMirror type, List<Property> properties) {
    return properties.stream()
        .map(each -> "the_" + each.component())
        .collect(Collectors.joining(", ", "return new " + type + "(", ");"));
  }

  /** Returns statements that write a record's keys and values. */
  private String writeKeys(List<Property> properties) throws UnsupportedTypeException {
    var code = new StringBuilder();
    for (Property each : properties) {
      String value = "value." + each.component() + "()";
      String both =
          String.format(
              Locale.ROOT, "out.writeName(\"%s\"); %s", each.key(), write(each.type(), value));
      code.append(
          each.presence() == Presence.OMITTED_IF_FALSE
              ? "if (" + value + ") { " + both + " }"
              : both);
      code.append('\n');
    }
    return code.toString();
  }
}
