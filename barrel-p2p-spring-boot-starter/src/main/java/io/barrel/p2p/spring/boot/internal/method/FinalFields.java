package io.barrel.p2p.spring.boot.internal.method;

import java.lang.reflect.Modifier;
import java.util.ArrayList;
import java.util.List;
import java.util.function.BiPredicate;
import tools.jackson.databind.BeanDescription;
import tools.jackson.databind.DeserializationConfig;
import tools.jackson.databind.JavaType;
import tools.jackson.databind.MapperFeature;
import tools.jackson.databind.deser.ValueDeserializerModifier;
import tools.jackson.databind.introspect.BeanPropertyDefinition;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.module.SimpleModule;

/**
 * Sets the final fields that Jackson 3 writes and then ignores, such as a list with only a getter, or an id that an
 * initializer draws. Jackson's own switch would also try the fields that cannot be read, and fail. Any thread.
 */
@SuppressWarnings("serial") // never serialized
final class FinalFields extends ValueDeserializerModifier {

    private final BiPredicate<JavaType, String> isSet;

    private FinalFields(BiPredicate<JavaType, String> isSet) {
        this.isSet = isSet;
    }

    /** Makes a copy of the mapper set the final fields of these properties. */
    static JsonMapper.Builder setBy(JsonMapper.Builder copy, BiPredicate<JavaType, String> isSet) {
        return copy.enable(MapperFeature.ALLOW_FINAL_FIELDS_AS_MUTATORS)
                .addModule(new SimpleModule("barrel-p2p-final-fields").setDeserializerModifier(new FinalFields(isSet)));
    }

    @Override
    public List<BeanPropertyDefinition> updateProperties(
            DeserializationConfig config, BeanDescription.Supplier description, List<BeanPropertyDefinition> all) {
        List<BeanPropertyDefinition> properties = new ArrayList<>(all);
        properties.removeIf(property -> !property.hasSetter()
                && !property.hasConstructorParameter()
                && property.hasField()
                && Modifier.isFinal(property.getField().getModifiers())
                && !isSet.test(description.getType(), property.getName()));
        return properties;
    }
}
