package glomers.core.runtime;

import com.fasterxml.jackson.annotation.JsonTypeName;
import glomers.core.json.BodyCodec;
import glomers.core.json.OtherKeys;
import glomers.core.message.Body;
import glomers.core.message.ErrorCode;
import glomers.core.message.Init;
import glomers.core.message.Message;
import glomers.core.message.PeerMessage;
import glomers.core.message.Request;
import glomers.core.message.WireSize;
import java.io.DataOutputStream;
import java.io.OutputStream;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import tools.jackson.core.JacksonException;
import tools.jackson.core.JsonGenerator;
import tools.jackson.core.JsonParser;
import tools.jackson.core.JsonToken;
import tools.jackson.core.ObjectReadContext;
import tools.jackson.core.ObjectWriteContext;
import tools.jackson.core.SerializableString;
import tools.jackson.core.io.SerializedString;
import tools.jackson.core.json.JsonFactory;

/**
 * Converts between lines of JSON and messages. Only this class knows that {@code msg_id} and {@code
 * in_reply_to} are part of the body on the wire.
 *
 * <p>Decoding takes two passes. The first reads the {@link Envelope}, so that even a malformed
 * request can get an error reply. The second decodes the body into a record, with the record's
 * {@link BodyCodec} or else with {@link Databind}. Unknown fields are ignored.
 *
 * <p>A request or peer message is decoded into the record whose {@code @JsonTypeName} equals the
 * message's {@code type}. A response is decoded into the record that the caller expects, because
 * its type is ambiguous: {@code read_ok} has different fields in each workload and service.
 *
 * <p>Thread-safe.
 */
public final class MessageCodec {

  /**
   * A request up to this length cannot exceed the size limit, because each byte is at most one
   * token and at most two bytes when re-encoded.
   */
  static final int SHORT_LINE_BYTES = WireSize.MAX_REQUEST_BYTES / (2 + WireSize.TOKEN_BYTES);

  private static final int MAX_QUOTED_CHARS = 120;
  private static final SerializableString SRC = new SerializedString("src");
  private static final SerializableString DEST = new SerializedString("dest");
  private static final SerializableString BODY = new SerializedString("body");
  private static final SerializableString TYPE = new SerializedString(Body.TYPE);
  private static final SerializableString MSG_ID = new SerializedString(Body.MSG_ID);
  private static final SerializableString IN_REPLY_TO = new SerializedString(Body.IN_REPLY_TO);

  private final JsonFactory peers = JsonLimits.PEERS.factory();
  private final JsonFactory requests = JsonLimits.REQUESTS.factory();
  private final Map<String, Class<? extends Body>> bodyByVerb = new HashMap<>();

  /** The generated codecs of the registered types. */
  final List<BodyCodec<? extends Body>> bodyCodecs = new ArrayList<>();

  /**
   * Holds the shared mapper. Jackson's introspection is slow, so sharing it pays off. It also pins
   * the classes that it has seen, so it is used only for those from this class's own loader.
   */
  private static final class Jackson {
    static final Databind DATABIND = new Databind();
  }

  /** The mapper for classes that a simulation reloads per incarnation; null until needed. */
  private Databind databindOfOthers;

  /** Creates a codec for {@code init} and the message types of the given sealed families. */
  @SafeVarargs
  public MessageCodec(Class<? extends Body>... families) {
    register(Init.class);
    for (Class<? extends Body> family : families) {
      register(family);
    }
  }

  private void register(Class<? extends Body> family) {
    if (family.isSealed()) {
      for (Class<?> member : family.getPermittedSubclasses()) {
        register(member.asSubclass(Body.class));
      }
    } else if (family != PeerMessage.class) {
      String verb = verbOf(family);
      Class<? extends Body> other = bodyByVerb.put(verb, family);
      if (other != null) {
        throw new IllegalArgumentException(
            "`%s` and `%s` are both named \"%s\"; rename your message type"
                .formatted(family.getSimpleName(), other.getSimpleName(), verb));
      }
      BodyCodecs.of(family).ifPresent(bodyCodecs::add);
    }
  }

  static String verbOf(Class<? extends Body> body) {
    var codec = BodyCodecs.of(body);
    if (codec.isPresent()) {
      return codec.get().verb(); // reading an annotation would slow down startup
    }
    JsonTypeName name = body.getAnnotation(JsonTypeName.class);
    if (name == null) {
      throw new IllegalArgumentException(
          body.getName() + (body.isInterface() ? " must be sealed" : " needs a @JsonTypeName"));
    }
    return name.value();
  }

  private synchronized Databind databind(Class<?> body) {
    if (body.getClassLoader() == MessageCodec.class.getClassLoader()) {
      return Jackson.DATABIND;
    }
    if (databindOfOthers == null) {
      databindOfOthers = new Databind();
    }
    return databindOfOthers;
  }

  // ------------------------------------------------------------------------------- reading

  /** Decodes a line. Never throws: invalid input yields {@link Inbound.Rejected}. */
  public Inbound decode(byte[] bytes, int offset, int length) {
    Envelope envelope = new Envelope();
    Optional<String> flaw;
    try (JsonParser in = peers.createParser(ObjectReadContext.empty(), bytes, offset, length)) {
      envelope.read(in, offset, null);
      flaw =
          in.nextToken() == null
              ? envelope.flaw()
              : Optional.of("unexpected content after the message");
    } catch (JacksonException e) {
      flaw = Optional.of("not a JSON message: " + reason(e));
    }
    if (length > WireSize.MAX_LINE_BYTES) {
      return tooLarge(envelope, "the line is longer than " + WireSize.MAX_LINE_BYTES);
    }
    return flaw.isPresent()
        ? envelope.malformed(flaw.get())
        : open(envelope, bytes, offset, length);
  }

  /** Runs the second pass on a line with a valid envelope. */
  Inbound open(Envelope envelope, byte[] bytes, int offset, int length) {
    var raw = new Inbound.RawBody(this, bytes, envelope.bodyOffset, envelope.bodyLength);
    if (envelope.inReplyTo.isPresent()) {
      boolean isError = envelope.verb.equals("error");
      return new Inbound.Response(envelope.src, envelope.inReplyTo.getAsLong(), isError, raw);
    }
    Class<? extends Body> type = bodyByVerb.get(envelope.verb);
    if (type == null) {
      return envelope.rejected(
          ErrorCode.NOT_SUPPORTED,
          "this node does not support the message type '" + shorten(envelope.verb) + "'");
    }
    try {
      long taken =
          length > SHORT_LINE_BYTES && isRequest(type) ? measure(bytes, offset, length) : 0;
      if (taken > WireSize.MAX_REQUEST_BYTES) {
        return tooLarge(
            envelope,
            "its size is %d, counting %d for each JSON token"
                .formatted(taken, WireSize.TOKEN_BYTES));
      }
      return envelope.delivered(bind(raw, type));
    } catch (JacksonException e) {
      return envelope.malformed("malformed " + envelope.verb + ": " + reason(e));
    }
  }

  /** See {@link Inbound.RawBody#as}. */
  <T extends Body> T bind(Inbound.RawBody body, Class<T> type) {
    T bound = bindWithCodec(body.bytes(), body.offset(), body.length(), type);
    return bound != null
        ? bound
        : databind(type).bind(body.bytes(), body.offset(), body.length(), type);
  }

  /** Reads a record that this node wrote to disk. Unlike a message, it may have null fields. */
  <T extends Body> T bindStored(byte[] bytes, int offset, int length, Class<T> type) {
    T bound = bindWithCodec(bytes, offset, length, type);
    return bound != null ? bound : databind(type).bindStored(bytes, offset, length, type);
  }

  /** Returns null if the type has no generated codec, or if the codec rejects the input. */
  private <T extends Body> T bindWithCodec(byte[] bytes, int offset, int length, Class<T> type) {
    Optional<BodyCodec<T>> codec = BodyCodecs.of(type);
    if (codec.isPresent()) {
      JsonFactory factory = isRequest(type) ? requests : peers;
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

  /** Creates a parser with the stricter limits that apply to client requests. */
  JsonParser requestParser(byte[] bytes, int offset, int length) {
    return requests.createParser(ObjectReadContext.empty(), bytes, offset, length);
  }

  private static boolean isRequest(Class<?> type) {
    return Request.class.isAssignableFrom(type);
  }

  /**
   * Returns a request's size as {@link WireSize#MAX_REQUEST_BYTES} counts it, without building a
   * tree.
   */
  private long measure(byte[] bytes, int offset, int length) {
    var written = new DataOutputStream(OutputStream.nullOutputStream()); // counts the bytes
    long tokens = 0;
    try (JsonParser in = peers.createParser(ObjectReadContext.empty(), bytes, offset, length);
        JsonGenerator json = generator(written)) {
      while (in.nextToken() != null) {
        json.copyCurrentEventExact(in);
        tokens++;
      }
    }
    return written.size() + tokens * WireSize.TOKEN_BYTES;
  }

  private static Inbound tooLarge(Envelope envelope, String size) {
    return envelope.malformed(
        "a request is limited to %d bytes, but %s".formatted(WireSize.MAX_REQUEST_BYTES, size));
  }

  private static String reason(JacksonException e) {
    boolean isFromConstructor = e.getCause() instanceof IllegalArgumentException;
    return shorten(isFromConstructor ? e.getCause().getMessage() : e.getOriginalMessage());
  }

  private static String shorten(String text) {
    return text.length() <= MAX_QUOTED_CHARS ? text : text.substring(0, MAX_QUOTED_CHARS) + "…";
  }

  // ------------------------------------------------------------------------------- writing

  /** Writes a message without a line feed. {@link MessageEncoder} is faster for many messages. */
  public void encode(Message<?> message, OutputStream out) {
    try (JsonGenerator json = generator(out)) {
      write(message, json);
    }
  }

  /** Writes a body's fields as a JSON object, in the form that {@link #bind} reads. */
  <B extends Body> void encode(B body, OutputStream out) {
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

  JsonGenerator generator(OutputStream out) {
    return peers.createGenerator(ObjectWriteContext.empty(), out);
  }

  <B extends Body> void write(Message<B> message, JsonGenerator json) {
    B body = message.body();
    Optional<BodyCodec<B>> codec = BodyCodecs.ofClassOf(body);
    json.writeStartObject();
    json.writeName(SRC).writeString(message.src());
    json.writeName(DEST).writeString(message.dest());
    json.writeName(BODY).writeStartObject();
    json.writeName(TYPE)
        .writeString(codec.isPresent() ? codec.get().verb() : verbOf(body.getClass()));
    if (message.msgId().isPresent()) {
      json.writeName(MSG_ID).writeNumber(message.msgId().getAsLong());
    }
    if (message.inReplyTo().isPresent()) {
      json.writeName(IN_REPLY_TO).writeNumber(message.inReplyTo().getAsLong());
    }
    if (codec.isPresent()) {
      codec.get().writeKeys(body, json);
    } else {
      databind(body.getClass()).writeKeys(body, json);
    }
    json.writeEndObject();
    json.writeEndObject();
  }
}
