package glomers.codecs;

import glomers.codecs.Form.Presence;
import glomers.codecs.Form.Property;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import javax.annotation.processing.ProcessingEnvironment;
import javax.lang.model.element.PackageElement;
import javax.lang.model.element.TypeElement;
import javax.lang.model.type.TypeMirror;

/**
 * Prints one message's codec: a {@code glomers.core.json.BodyCodec} in the message's own package.
 * It has a pair of methods for each type that the message is made of, as its {@link Form} says.
 */
final class CodecSource {

  /** What {@code Values} has a reader and a writer for: the ends of their methods' names. */
  private static final Map<String, String> SIMPLE =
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

  /** The runtime has to see these keys, and would not if a codec took them. */
  private static final Set<String> ENVELOPE_KEYS = Set.of("type", "msg_id", "in_reply_to");

  private static final String CLASS =
      """
      %s
      import static glomers.core.json.Values.*;
      import static tools.jackson.core.JsonToken.*;

      /** Made from the record {@link %3$s} and its annotations. */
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

  private static final String PAIR =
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
  final String text;

  private final Forms forms;
  private final Map<String, String> suffixByType = new HashMap<>(SIMPLE);
  private final List<String> pairs = new ArrayList<>();

  CodecSource(ProcessingEnvironment env, TypeElement body) throws NotKnown {
    PackageElement home = env.getElementUtils().getPackageOf(body);
    forms = new Forms(env, home);
    if (!(forms.read(body.asType()) instanceof Form.Struct(List<Property> properties))) {
      throw new NotKnown("a message that is no object");
    }
    if (properties.stream().map(Property::key).anyMatch(ENVELOPE_KEYS::contains)) {
      throw new NotKnown("a key that every message has");
    }
    // BodyCodecs looks for this name.
    className = env.getElementUtils().getBinaryName(body).toString().replace('$', '_') + "_Codec";
    text =
        CLASS.formatted(
            home.isUnnamed() ? "" : "package " + home.getQualifiedName() + ";\n",
            className.substring(className.lastIndexOf('.') + 1),
            body.asType(),
            new JsonAnnotations(body).text("JsonTypeName.value", ""),
            readKeys(body.asType(), properties, "others.read(key, in)").indent(4),
            writeKeys(properties).indent(4),
            String.join("", pairs));
  }

  /** An expression that reads a value, at whose first token the parser stands. */
  private String read(TypeMirror type) throws NotKnown {
    return "read" + suffix(type) + "(in)";
  }

  /** A statement that writes a value. */
  private String write(TypeMirror type, String value) throws NotKnown {
    return "write" + suffix(type) + "(" + value + ", out);";
  }

  /** How the names of the type's methods end. Prints them when they are needed first. */
  private String suffix(TypeMirror type) throws NotKnown {
    String suffix = suffixByType.get(type.toString());
    if (suffix == null) {
      suffix = Integer.toString(suffixByType.size() - SIMPLE.size());
      suffixByType.put(type.toString(), suffix); // before its parts, which may contain it
      pairs.add(PAIR.formatted(type, suffix, reader(type).indent(4), writer(type).indent(4)));
    }
    return suffix;
  }

  private String reader(TypeMirror type) throws NotKnown {
    return switch (forms.read(type)) {
      case Form.Nullable(TypeMirror content) ->
          "return in.hasToken(VALUE_NULL) ? java.util.Optional.empty() : java.util.Optional.of(%s);"
              .formatted(read(content));
      case Form.Sequence(TypeMirror element) ->
          """
          beginArray(in);
          %s value = new java.util.ArrayList<>();
          while (in.nextToken() != END_ARRAY) value.add(%s);
          return value;
          """
              .formatted(type, read(element));
      case Form.Dictionary(String implementation, TypeMirror value) ->
          """
          beginObject(in);
          %s value = new %s<>();
          for (String key = in.nextName(); key != null; key = in.nextName()) {
            in.nextToken();
            value.put(key, %s);
          }
          return value;
          """
              .formatted(type, implementation, read(value));
      case Form.Constant(String method) ->
          """
          String text = readString(in);
          for (var each : %s.values()) if (each.%s.equals(text)) return each;
          throw irregular(in);
          """
              .formatted(type, method);
      case Form.Tuple(List<Property> properties) -> {
        var code = new StringBuilder("beginArray(in);\n");
        for (Property each : properties) {
          code.append("in.nextToken();\n");
          code.append(
              "%s the_%s = %s;\n".formatted(each.type(), each.component(), read(each.type())));
        }
        yield code + "endArray(in);\n" + construct(type, properties);
      }
      case Form.Struct(List<Property> properties) ->
          "beginObject(in);\n" + readKeys(type, properties, "in.skipChildren()");
      case Form.Converted(TypeMirror other, String conversion) ->
          "return " + conversion.formatted(read(other)) + ";";
    };
  }

  private String writer(TypeMirror type) throws NotKnown {
    return switch (forms.written(type)) {
      case Form.Nullable(TypeMirror content) ->
          "if (value.isEmpty()) out.writeNull();\nelse " + write(content, "value.get()");
      case Form.Sequence(TypeMirror element) ->
          "out.writeStartArray();\nfor (var each : value) %s\nout.writeEndArray();"
              .formatted(write(element, "each"));
      case Form.Dictionary(String _, TypeMirror value) ->
          """
          out.writeStartObject();
          for (var each : value.entrySet()) {
            out.writeName(each.getKey());
            %s
          }
          out.writeEndObject();
          """
              .formatted(write(value, "each.getValue()"));
      case Form.Constant(String method) -> "out.writeString(value." + method + ");";
      case Form.Tuple(List<Property> properties) -> {
        var code = new StringBuilder("out.writeStartArray();\n");
        for (Property each : properties) {
          code.append(write(each.type(), "value." + each.component() + "()")).append('\n');
        }
        yield code + "out.writeEndArray();";
      }
      case Form.Struct(List<Property> properties) ->
          "out.writeStartObject();\n" + writeKeys(properties) + "out.writeEndObject();";
      case Form.Converted(TypeMirror other, String conversion) ->
          write(other, conversion.formatted("value"));
    };
  }

  /** Statements that read a record's keys up to the end of its object, and return the record. */
  private String readKeys(TypeMirror type, List<Property> properties, String onOtherKey)
      throws NotKnown {
    var variables = new StringBuilder();
    var cases = new StringBuilder();
    var checks = new StringBuilder();
    for (Property each : properties) {
      String name = each.component();
      boolean isText = each.presence() == Presence.TEXT_OR_NOTHING;
      String reading =
          "the_%s = %s;".formatted(name, isText ? "readStringOrNull(in)" : read(each.type()));
      variables.append("%s the_%s = %s;\n".formatted(each.type(), name, initialValue(each)));
      if (each.presence() == Presence.REQUIRED) {
        variables.append("boolean has_%s = false;\n".formatted(name));
        reading += " has_%s = true;".formatted(name);
        checks.append("if (!has_%s) throw irregular(in);\n".formatted(name));
      }
      cases.append("    case \"%s\" -> { %s }\n".formatted(each.key(), reading));
    }
    return """
    %sfor (String key = in.nextName(); key != null; key = in.nextName()) {
      in.nextToken();
      switch (key) {
    %s    default -> %s;
      }
    }
    %s%s
    """
        .formatted(variables, cases, onOtherKey, checks, construct(type, properties));
  }

  private static String initialValue(Property property) {
    String type = property.type().toString();
    return switch (property.presence()) {
      case OPTIONAL -> type.replaceFirst("<.*", "") + ".empty()";
      case TEXT_OR_NOTHING -> "\"\"";
      case IF_TRUE, REQUIRED ->
          type.equals("boolean") ? "false" : property.type().getKind().isPrimitive() ? "0" : "null";
    };
  }

  private static String construct(TypeMirror type, List<Property> properties) {
    return properties.stream()
        .map(each -> "the_" + each.component())
        .collect(Collectors.joining(", ", "return new " + type + "(", ");"));
  }

  /** Statements that write a record's keys and their values. */
  private String writeKeys(List<Property> properties) throws NotKnown {
    var code = new StringBuilder();
    for (Property each : properties) {
      String value = "value." + each.component() + "()";
      String both = "out.writeName(\"%s\"); %s".formatted(each.key(), write(each.type(), value));
      code.append(
          each.presence() == Presence.IF_TRUE ? "if (" + value + ") { " + both + " }" : both);
      code.append('\n');
    }
    return code.toString();
  }
}
