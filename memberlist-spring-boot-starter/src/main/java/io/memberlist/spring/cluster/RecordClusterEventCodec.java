package io.memberlist.spring.cluster;

import io.memberlist.Internal;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.lang.reflect.Constructor;
import java.lang.reflect.Method;
import java.lang.reflect.RecordComponent;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import org.jspecify.annotations.Nullable;
import org.msgpack.core.MessagePack;
import org.msgpack.core.MessagePacker;
import org.msgpack.core.MessageUnpacker;
import org.springframework.beans.BeanUtils;
import org.springframework.core.ResolvableType;
import org.springframework.util.ClassUtils;
import org.springframework.util.NumberUtils;
import org.springframework.util.ReflectionUtils;

/**
 * A MessagePack codec for applications without Jackson. Supports records of strings, numbers,
 * booleans, enums, bytes, other records, lists and maps with string keys. Deserialization uses only
 * the declared types.
 *
 * @hidden
 */
@Internal
public final class RecordClusterEventCodec implements ClusterEventCodec {

  private final Map<Class<?>, Shape> shapes = new ConcurrentHashMap<>();

  /** Creates a codec. */
  public RecordClusterEventCodec() {}

  @Override
  public String name() {
    return "record";
  }

  /** Returns whether the type is supported. Recursive types are not, to bound nesting depth. */
  @Override
  public boolean supports(Class<?> type) {
    return type.isRecord() && supports(ResolvableType.forClass(type), new HashSet<>());
  }

  private boolean supports(ResolvableType type, Set<Class<?>> outer) {
    var raw = type.toClass();
    if (raw == List.class) {
      return supports(type.getGeneric(0), outer);
    }
    if (raw == Map.class) {
      return type.getGeneric(0).toClass() == String.class && supports(type.getGeneric(1), outer);
    }
    if (raw.isRecord() && outer.add(raw)) {
      boolean all = shape(raw).types.stream().allMatch(each -> supports(each, outer));
      outer.remove(raw);
      return all;
    }
    return raw == String.class
        || raw == byte[].class
        || raw.isEnum()
        || ClassUtils.isPrimitiveOrWrapper(raw) && raw != char.class && raw != Character.class;
  }

  private Shape shape(Class<?> type) {
    return shapes.computeIfAbsent(type, Shape::of);
  }

  @Override
  public byte[] write(Object event) {
    try (var packer = MessagePack.newDefaultBufferPacker()) {
      write(packer, event);
      return packer.toByteArray();
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  private void write(MessagePacker packer, @Nullable Object value) throws IOException {
    if (value == null) {
      packer.packNil();
    } else if (value instanceof String text) {
      packer.packString(text);
    } else if (value instanceof Boolean flag) {
      packer.packBoolean(flag);
    } else if (value instanceof Float || value instanceof Double) {
      packer.packDouble(((Number) value).doubleValue());
    } else if (value instanceof Number number) {
      packer.packLong(number.longValue());
    } else if (value instanceof Enum<?> constant) {
      packer.packString(constant.name());
    } else if (value instanceof byte[] bytes) {
      packer.packBinaryHeader(bytes.length).writePayload(bytes);
    } else if (value instanceof List<?> list) {
      packer.packArrayHeader(list.size());
      for (var element : list) {
        write(packer, element);
      }
    } else {
      var fields = value instanceof Map<?, ?> map ? map : components(value);
      packer.packMapHeader(fields.size());
      for (var field : fields.entrySet()) {
        packer.packString(String.valueOf(field.getKey()));
        write(packer, field.getValue());
      }
    }
  }

  /** Those that are null are left out. */
  private Map<String, Object> components(Object record) {
    var shape = shape(record.getClass());
    var values = new LinkedHashMap<String, Object>();
    for (int i = 0; i < shape.names.size(); i++) {
      var value = ReflectionUtils.invokeMethod(shape.accessors.get(i), record);
      if (value != null) {
        values.put(shape.names.get(i), value);
      }
    }
    return values;
  }

  @Override
  public <T> T read(byte[] body, Class<T> type) {
    try (var unpacker = MessagePack.newDefaultUnpacker(body)) {
      var event = type.cast(read(unpacker, ResolvableType.forClass(type), body.length));
      if (event == null) {
        throw new IllegalArgumentException("null is not an event");
      }
      return event;
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  private @Nullable Object read(MessageUnpacker unpacker, ResolvableType type, int limit)
      throws IOException {
    if (unpacker.tryUnpackNil()) {
      return null;
    }
    var raw = ClassUtils.resolvePrimitiveIfNecessary(type.toClass());
    if (raw.isRecord()) {
      return readRecord(unpacker, raw, limit);
    }
    if (raw == List.class) {
      var list = new ArrayList<@Nullable Object>();
      for (int left = unpacker.unpackArrayHeader(); left > 0; left--) {
        list.add(read(unpacker, type.getGeneric(0), limit));
      }
      return list;
    }
    if (raw == Map.class) {
      var map = new LinkedHashMap<String, @Nullable Object>();
      for (int left = unpacker.unpackMapHeader(); left > 0; left--) {
        map.put(unpacker.unpackString(), read(unpacker, type.getGeneric(1), limit));
      }
      return map;
    }
    if (raw == byte[].class) {
      int length = unpacker.unpackBinaryHeader();
      if (length > limit) {
        throw new IllegalArgumentException(length + " bytes in a body of " + limit);
      }
      return unpacker.readPayload(length);
    }
    if (raw.isEnum()) {
      var name = unpacker.unpackString();
      return Arrays.stream(raw.getEnumConstants())
          .filter(constant -> ((Enum<?>) constant).name().equals(name))
          .findFirst()
          .orElseThrow(() -> new IllegalArgumentException("unknown enum constant"));
    }
    if (raw == String.class) {
      return unpacker.unpackString();
    }
    if (raw == Boolean.class) {
      return unpacker.unpackBoolean();
    }
    boolean fraction = raw == Float.class || raw == Double.class;
    Number number = fraction ? (Number) unpacker.unpackDouble() : (Number) unpacker.unpackLong();
    return NumberUtils.convertNumberToTargetClass(number, raw.asSubclass(Number.class));
  }

  /** Fields that the type does not have are skipped; those that are missing are null or 0. */
  private Object readRecord(MessageUnpacker unpacker, Class<?> type, int limit) throws IOException {
    var shape = shape(type);
    var values = new @Nullable Object[shape.names.size()];
    for (int left = unpacker.unpackMapHeader(); left > 0; left--) {
      int position = shape.names.indexOf(unpacker.unpackString());
      if (position < 0) {
        unpacker.skipValue();
      } else {
        values[position] = read(unpacker, shape.types.get(position), limit);
      }
    }
    return BeanUtils.instantiateClass(shape.constructor, values);
  }

  /** What reflection says of a record, which takes long to ask for. */
  private record Shape(
      Constructor<?> constructor,
      List<Method> accessors,
      List<String> names,
      List<ResolvableType> types) {

    static Shape of(Class<?> type) {
      var components = List.of(type.getRecordComponents());
      var accessors = components.stream().map(RecordComponent::getAccessor).toList();
      accessors.forEach(ReflectionUtils::makeAccessible);
      return new Shape(
          BeanUtils.getResolvableConstructor(type),
          accessors,
          components.stream().map(RecordComponent::getName).toList(),
          components.stream().map(each -> ResolvableType.forType(each.getGenericType())).toList());
    }
  }
}
