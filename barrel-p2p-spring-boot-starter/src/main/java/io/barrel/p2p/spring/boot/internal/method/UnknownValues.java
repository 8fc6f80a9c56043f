package io.barrel.p2p.spring.boot.internal.method;

import com.fasterxml.jackson.annotation.JsonFormat;
import com.fasterxml.jackson.annotation.Nulls;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.BeanDescription;
import tools.jackson.databind.BeanProperty;
import tools.jackson.databind.DeserializationConfig;
import tools.jackson.databind.DeserializationContext;
import tools.jackson.databind.DeserializationFeature;
import tools.jackson.databind.JavaType;
import tools.jackson.databind.MapperFeature;
import tools.jackson.databind.PropertyMetadata;
import tools.jackson.databind.PropertyName;
import tools.jackson.databind.ValueDeserializer;
import tools.jackson.databind.cfg.EnumFeature;
import tools.jackson.databind.deser.DeserializationProblemHandler;
import tools.jackson.databind.deser.ValueDeserializerModifier;
import tools.jackson.databind.deser.std.DelegatingDeserializer;
import tools.jackson.databind.introspect.AnnotatedMember;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.jsontype.TypeIdResolver;
import tools.jackson.databind.jsontype.impl.AsDeductionTypeDeserializer;
import tools.jackson.databind.module.SimpleModule;
import tools.jackson.databind.type.ArrayType;
import tools.jackson.databind.type.CollectionType;
import tools.jackson.databind.type.MapType;

/** Reads JSON with enum values and subtypes that only another release of the application has. */
final class UnknownValues {

    private UnknownValues() {}

    /**
     * The same mapper, but an unknown value becomes null or the default of its enum, and is left out of arrays,
     * collections and maps. If these may have unknown values, nulls are left out too: Jackson cannot distinguish the
     * two. Values that another node only writes differently, due to other settings, are read as known ones.
     */
    static JsonMapper leftOutBy(JsonMapper mapper) {
        return mapper.rebuild()
                .enable(EnumFeature.READ_UNKNOWN_ENUM_VALUES_AS_NULL)
                // Not EnumFeature, which also applies to map keys: an unknown key would replace the default's
                // own entry.
                .disable(EnumFeature.READ_UNKNOWN_ENUM_VALUES_USING_DEFAULT_VALUE)
                .defaultFormat(mapper.deserializationConfig()
                        .getDefaultFormat()
                        .withFeature(JsonFormat.Feature.READ_UNKNOWN_ENUM_VALUES_USING_DEFAULT_VALUE))
                .enable(MapperFeature.ACCEPT_CASE_INSENSITIVE_ENUMS)
                .enable(DeserializationFeature.ACCEPT_SINGLE_VALUE_AS_ARRAY)
                // Kotlin's module reads this setting from the mapper instead of the reader.
                .disable(DeserializationFeature.FAIL_ON_NULL_FOR_PRIMITIVES)
                // A missing value counts as null and would fail, too. It still does for fields with their own
                // annotation.
                .changeDefaultNullHandling(
                        nulls -> nulls.getValueNulls() == Nulls.FAIL ? nulls.withValueNulls(Nulls.SET) : nulls)
                .addHandler(new NullForUnknown())
                .addModule(new SimpleModule("barrel-p2p-unknown-values").setDeserializerModifier(new Containers()))
                .build();
    }

    private static final class NullForUnknown extends DeserializationProblemHandler {

        @Override
        public JavaType handleUnknownTypeId(
                DeserializationContext context, JavaType base, String id, TypeIdResolver resolver, String problem) {
            return context.constructType(Void.class);
        }

        /** If subtypes are deduced from their members, no known one matches. A missing type name remains an error. */
        @Override
        public @Nullable JavaType handleMissingTypeId(
                DeserializationContext context, JavaType base, TypeIdResolver resolver, String problem) {
            return context.findTypeDeserializer(base) instanceof AsDeductionTypeDeserializer
                    ? context.constructType(Void.class)
                    : null;
        }

        /** Handles an enum whose own factory method throws. */
        @Override
        public @Nullable Object handleInstantiationProblem(
                DeserializationContext context, Class<?> type, @Nullable Object argument, Throwable problem) {
            return type.isEnum() ? null : NOT_HANDLED;
        }

        @Override
        public @Nullable Object handleWeirdKey(
                DeserializationContext context, Class<?> type, String key, String problem) {
            return type.isEnum() ? null : NOT_HANDLED;
        }
    }

    private static final class Containers extends ValueDeserializerModifier {

        private static final long serialVersionUID = 1L;

        @Override
        public ValueDeserializer<?> modifyArrayDeserializer(
                DeserializationConfig config,
                ArrayType type,
                BeanDescription.Supplier description,
                ValueDeserializer<?> deserializer) {
            return new Container(deserializer, type);
        }

        @Override
        public ValueDeserializer<?> modifyCollectionDeserializer(
                DeserializationConfig config,
                CollectionType type,
                BeanDescription.Supplier description,
                ValueDeserializer<?> deserializer) {
            return new Container(deserializer, type);
        }

        @Override
        public ValueDeserializer<?> modifyMapDeserializer(
                DeserializationConfig config,
                MapType type,
                BeanDescription.Supplier description,
                ValueDeserializer<?> deserializer) {
            return new Container(deserializer, type);
        }
    }

    /** Makes a container's deserializer omit nulls if they may replace unknown values, and is then replaced by it. */
    private static final class Container extends DelegatingDeserializer {

        private final JavaType type;

        Container(ValueDeserializer<?> deserializer, JavaType type) {
            super(deserializer);
            this.type = type;
        }

        @Override
        protected ValueDeserializer<?> newDelegatingInstance(ValueDeserializer<?> deserializer) {
            return new Container(deserializer, type);
        }

        @Override
        public ValueDeserializer<?> createContextual(DeserializationContext context, @Nullable BeanProperty property) {
            BeanProperty leavingOut = mayHoldUnknown(context, property) ? withoutNulls(property) : property;
            return context.handleSecondaryContextualization(getDelegatee(), leavingOut, type);
        }

        private boolean mayHoldUnknown(DeserializationContext context, @Nullable BeanProperty property) {
            JavaType content = type.getContentType();
            AnnotatedMember member = property == null ? null : property.getMember();
            return content.isEnumType()
                    || context.findTypeDeserializer(content) != null
                    || (member != null
                            && context.getAnnotationIntrospector().findPolymorphicTypeInfo(context.getConfig(), member)
                                    != null);
        }

        private BeanProperty withoutNulls(@Nullable BeanProperty property) {
            if (property == null) {
                PropertyMetadata metadata = PropertyMetadata.STD_OPTIONAL.withNulls(null, Nulls.SKIP);
                return new BeanProperty.Std(PropertyName.NO_NAME, type, null, null, metadata);
            }
            PropertyMetadata metadata = property.getMetadata();
            return new BeanProperty.Std(
                    property.getFullName(),
                    property.getType(),
                    property.getWrapperName(),
                    property.getMember(),
                    metadata.withNulls(metadata.getValueNulls(), Nulls.SKIP));
        }
    }
}
