package glomers.core.runtime.wire;

import glomers.core.json.BodyCodec;
import glomers.core.json.OtherKeys;
import glomers.core.message.Body;
import glomers.core.message.Request;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.Optional;
import tools.jackson.core.JacksonException;
import tools.jackson.core.JsonGenerator;
import tools.jackson.core.JsonParser;
import tools.jackson.core.JsonToken;
import tools.jackson.core.ObjectReadContext;
import tools.jackson.core.ObjectWriteContext;
import tools.jackson.core.json.JsonFactory;

/**
 * Converts between message bodies and JSON objects, for the network and for the disk. It uses a
 * record's generated {@link BodyCodec} if there is one, and otherwise {@link Databind}.
 * Thread-safe.
 */
public final class BodyFormat {

  private final JsonFactory peers = JsonLimits.PEERS.factory();
  private final JsonFactory requests = JsonLimits.REQUESTS.factory();

  /**
   * Holds the shared mapper. Jackson's introspection is slow, so sharing it pays off. It also pins
   * the classes that it has seen, so it is used only for those from this class's own loader.
   */
  private static final class Jackson {
    static final Databind DATABIND = new Databind();
  }

  /** The mapper for classes that a simulation reloads per incarnation; null until needed. */
  private Databind databindOfOthers;

  private synchronized Databind databind(Class<?> body) {
    if (body.getClassLoader() == BodyFormat.class.getClassLoader()) {
      return Jackson.DATABIND;
    }
    if (databindOfOthers == null) {
      databindOfOthers = new Databind();
    }
    return databindOfOthers;
  }

  /** See {@link MessageCodec#prepare}. */
  void prepare(Class<? extends Body> type, Validation validation) {
    if (BodyCodecs.of(type).isEmpty()) {
      databind(type).prepare(type, validation);
    }
  }

  /** Reads a body without validation. */
  public <T extends Body> T bind(byte[] bytes, int offset, int length, Class<T> type) {
    return bind(bytes, offset, length, type, Validation.NONE);
  }

  /**
   * Reads a message body. What a generated codec accepts passes every validation.
   *
   * @param type a record, or an interface whose record the body's {@code type} names
   * @throws JacksonException if the input does not match the type
   */
  public <T extends Body> T bind(
      byte[] bytes, int offset, int length, Class<T> type, Validation validation) {
    Class<? extends T> named = type.isInterface() ? namedRecord(bytes, offset, length, type) : type;
    T bound = bindWithCodec(bytes, offset, length, named);
    return bound != null ? bound : databind(named).bind(bytes, offset, length, named, validation);
  }

  /**
   * Returns the record of a family that a body's first key names. Core always writes the type
   * first. In any other case, returns the family itself.
   */
  private <T extends Body> Class<? extends T> namedRecord(
      byte[] bytes, int offset, int length, Class<T> family) {
    try (JsonParser in = parser(bytes, offset, length)) {
      in.nextToken();
      if (Body.TYPE.equals(in.nextName())) {
        String name = in.nextStringValue();
        for (Class<? extends T> record : MessageTypes.membersOf(family)) {
          if (name != null && MessageTypes.namesOf(record).contains(name)) {
            return record;
          }
        }
      }
      return family;
    }
  }

  /** Returns null if the type has no generated codec, or if the codec rejects the input. */
  private <T extends Body> T bindWithCodec(byte[] bytes, int offset, int length, Class<T> type) {
    Optional<BodyCodec<T>> codec = BodyCodecs.of(type);
    if (codec.isPresent()) {
      JsonFactory factory = Request.class.isAssignableFrom(type) ? requests : peers;
      try (JsonParser in = factory.createParser(ObjectReadContext.empty(), bytes, offset, length)) {
        if (in.nextToken() == JsonToken.START_OBJECT) {
          return codec.get().readKeys(in, OtherKeys.IGNORED);
        }
      } catch (RuntimeException e) {
        // Databind either accepts the input or reports what is wrong with it.
      }
    }
    return null;
  }

  /** Names the field for which {@link #bind} has rejected a request, and what was expected. */
  Optional<String> explain(
      JacksonException e, Inbound.RawBody request, Class<? extends Body> type) {
    return databind(type).explain(e, request, type);
  }

  /** Returns a key that the given type writes, but that the body on a line lacks at any depth. */
  public Optional<String> missingKey(ByteBuffer line, Class<? extends Body> type) {
    return databind(type).missingKey(line, type);
  }

  /** Writes a body's fields as a JSON object, in the form that {@link #bind} reads. */
  public <B extends Body> void encode(B body, OutputStream out) {
    Optional<BodyCodec<B>> codec = BodyCodecs.ofClassOf(body);
    if (codec.isEmpty()) {
      databind(body.getClass()).encode(body, out);
      return;
    }
    try (JsonGenerator json = generator(out)) {
      json.writeStartObject();
      codec.get().writeKeys(body, json);
      json.writeEndObject();
    }
  }

  /**
   * Writes a body like {@link #encode}, and checks that it can be read back. A body needs no check
   * if it has a generated codec, and gets none above {@link
   * glomers.core.json.HiddenFields#MAX_STORED_BYTES}.
   *
   * @return a description of each class that loses data
   * @throws IllegalArgumentException if the body cannot be written, or cannot be read back
   */
  public List<String> encodeForDisk(Body body, ByteArrayOutputStream out) {
    if (BodyCodecs.ofClassOf(body).isPresent()) {
      encode(body, out);
      return List.of();
    }
    try {
      return databind(body.getClass()).encodeForDisk(body, out);
    } catch (JacksonException e) {
      throw new IllegalArgumentException(
          "cannot store this "
              + body.getClass().getSimpleName()
              + ", because the node could not read it back: "
              + e.getOriginalMessage(),
          e);
    }
  }

  /**
   * Serializes a body that has no generated codec.
   *
   * @param mayBeReadAsOtherType whether the receiver chooses the type as which it reads the body
   */
  public EncodedBody encodeForNode(Body body, boolean mayBeReadAsOtherType) {
    return databind(body.getClass()).encodeForNode(body, mayBeReadAsOtherType);
  }

  /**
   * Returns a body in the form in which it would be sent now, for sending it later.
   *
   * @throws MessageEncoder.TooLarge if the body could never be sent
   */
  public EncodedBody snapshot(Body body) {
    return body instanceof EncodedBody encoded
        ? encoded
        : new EncodedBody(body, keysOf(body), List.of());
  }

  private byte[] keysOf(Body body) {
    if (BodyCodecs.ofClassOf(body).isEmpty()) {
      return databind(body.getClass()).keysOf(body);
    }
    var buffer = new MessageBuffer();
    buffer.limitTo(MessageEncoder.MAX_MESSAGE_BYTES);
    encode(body, buffer);
    return buffer.toByteArray();
  }

  /**
   * Appends a body's fields to a JSON object that already has fields.
   *
   * @param json a generator from {@link #generator}
   */
  void writeKeysWithoutCodec(Body body, JsonGenerator json) {
    byte[] object = snapshot(body).json;
    int length = object.length - "{}".length();
    if (length == 0) {
      return;
    }
    // A generator accepts raw JSON only as a string, which would copy a large body twice more.
    json.writeRaw(',').flush();
    try {
      ((OutputStream) json.streamWriteOutputTarget()).write(object, 1, length);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  /** Creates a parser with the limits that apply to messages between nodes. */
  public JsonParser parser(byte[] bytes, int offset, int length) {
    return peers.createParser(ObjectReadContext.empty(), bytes, offset, length);
  }

  /** Creates a parser with the stricter limits that apply to client requests. */
  public JsonParser requestParser(byte[] bytes, int offset, int length) {
    return requests.createParser(ObjectReadContext.empty(), bytes, offset, length);
  }

  /** Creates a generator that leaves its stream open. */
  public JsonGenerator generator(OutputStream out) {
    return peers.createGenerator(ObjectWriteContext.empty(), out);
  }
}
