package glomers.core.json;

import java.util.List;
import tools.jackson.core.JsonGenerator;
import tools.jackson.databind.BeanDescription;
import tools.jackson.databind.PropertyName;
import tools.jackson.databind.SerializationConfig;
import tools.jackson.databind.SerializationContext;
import tools.jackson.databind.ValueSerializer;
import tools.jackson.databind.introspect.BeanPropertyDefinition;
import tools.jackson.databind.jsontype.TypeSerializer;
import tools.jackson.databind.ser.BeanPropertyWriter;
import tools.jackson.databind.ser.ValueSerializerModifier;
import tools.jackson.databind.ser.impl.UnknownSerializer;

/** The two ways in which core's mappers write an object differently from a plain mapper. */
public final class WritingRules extends ValueSerializerModifier {
  /** The attribute that holds the body, if it will be read as its own type. */
  public static final String READ_AS_ITSELF = "read as itself";

  private static final long serialVersionUID = 1L;

  /** Refuses a class that has fields but no properties. A class without fields loses nothing. */
  @Override
  public ValueSerializer<?> modifySerializer(
      SerializationConfig config, BeanDescription.Supplier bean, ValueSerializer<?> standard) {
    boolean isOpaque =
        standard instanceof UnknownSerializer
            && !HiddenFields.dataFields(bean.getBeanClass()).isEmpty();
    return isOpaque ? new Refusal() : standard;
  }

  private static final class Refusal extends ValueSerializer<Object> {
    @Override
    public void serialize(Object value, JsonGenerator out, SerializationContext context) {
      Class<?> type = value.getClass();
      context.reportBadDefinition(type, HiddenFields.describe(type, HiddenFields.dataFields(type)));
    }

    @Override
    public void serializeWithType(
        Object value, JsonGenerator out, SerializationContext context, TypeSerializer types) {
      serialize(value, out, context);
    }
  }

  @Override
  public List<BeanPropertyWriter> changeProperties(
      SerializationConfig config, BeanDescription.Supplier bean, List<BeanPropertyWriter> writers) {
    if (bean.getBeanClass().isRecord()) {
      List<String> inherited =
          bean.get().findProperties().stream()
              .filter(WritingRules::isInheritedGetter)
              .map(BeanPropertyDefinition::getName)
              .toList();
      writers.replaceAll(writer ->
          inherited.contains(writer.getName())
              ? new InheritedGetter(writer, writer.getFullName())
              : writer);
    }
    return writers;
  }

  private static boolean isInheritedGetter(BeanPropertyDefinition property) {
    return property.hasGetter()
        && property.getGetter().getDeclaringClass().isInterface()
        && !property.couldDeserialize()
        && !property.isExplicitlyIncluded();
  }

  /**
   * A default method that Jackson takes for a property because of its name. It is not part of the
   * record's value, but whoever reads the record as another type may depend on it.
   */
  private static final class InheritedGetter extends BeanPropertyWriter {
    InheritedGetter(BeanPropertyWriter standard, PropertyName name) {
      super(standard, name);
    }

    @Override
    protected BeanPropertyWriter _new(PropertyName name) {
      return new InheritedGetter(this, name);
    }

    @Override
    public void serializeAsProperty(Object record, JsonGenerator out, SerializationContext context)
        throws Exception {
      if (record != context.getAttribute(READ_AS_ITSELF) && hasValue(record)) {
        super.serializeAsProperty(record, out, context);
      }
    }

    private boolean hasValue(Object record) {
      try {
        get(record);
        return true;
      } catch (Exception e) {
        return false; // for example, the last element of an empty list
      }
    }
  }
}
