package glomers.bench.cli.run;

import glomers.bench.text.PlainText;
import glomers.core.node.Context;
import java.lang.reflect.Field;
import java.lang.reflect.Modifier;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;

/** Prints the fields of a Java node by reflection. */
final class ObjectState {

  private static final int MAX_DEPTH = 2;
  private static final int MAX_LINES = 40;
  private static final int MAX_VALUE_CHARS = 120;

  private ObjectState() {}

  /**
   * Returns a line per field. An object without a {@code toString} is expanded to its own fields.
   */
  static List<String> lines(Object node) {
    List<String> lines = new ArrayList<>();
    addFields(node, "", 1, lines);
    if (lines.size() > MAX_LINES) {
      int more = lines.size() - MAX_LINES;
      lines.subList(MAX_LINES, lines.size()).clear();
      lines.add("… and " + more + " more fields");
    }
    return lines;
  }

  private static void addFields(Object object, String prefix, int depth, List<String> lines) {
    for (Class<?> type = object.getClass(); type != Object.class; type = type.getSuperclass()) {
      for (Field field : type.getDeclaredFields()) {
        if (Modifier.isStatic(field.getModifiers())
            || field.isSynthetic()
            || !field.trySetAccessible()) {
          continue;
        }
        String name = prefix + field.getName();
        try {
          Object value = field.get(object);
          if (value == null || hasToString(value)) {
            lines.add(name + " = " + PlainText.cut(String.valueOf(value), MAX_VALUE_CHARS));
          } else if (value.getClass().isArray()) {
            String array = Arrays.deepToString(new Object[] {value});
            lines.add(
                name
                    + " = "
                    + PlainText.cut(array.substring(1, array.length() - 1), MAX_VALUE_CHARS));
          } else if (depth < MAX_DEPTH
              && !(value instanceof Context)
              && !value.getClass().isHidden()) {
            addFields(value, name + ".", depth + 1, lines);
          }
        } catch (ReflectiveOperationException | RuntimeException e) {
          lines.add(name + " cannot be shown: " + e);
        }
      }
    }
  }

  private static boolean hasToString(Object value) throws NoSuchMethodException {
    return value.getClass().getMethod("toString").getDeclaringClass() != Object.class;
  }
}
