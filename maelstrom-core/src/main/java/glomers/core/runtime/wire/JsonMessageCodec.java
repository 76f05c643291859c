package glomers.core.runtime.wire;

import glomers.core.json.BodyCodec;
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
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;
import tools.jackson.core.JacksonException;
import tools.jackson.core.JsonGenerator;
import tools.jackson.core.JsonParser;
import tools.jackson.core.SerializableString;
import tools.jackson.core.exc.InputCoercionException;
import tools.jackson.core.exc.StreamConstraintsException;
import tools.jackson.core.exc.UnexpectedEndOfInputException;
import tools.jackson.core.io.SerializedString;

/**
 * Implements {@link MessageCodec} with Jackson's streaming parser and generator.
 *
 * <p>Decoding takes two passes. The first reads the {@link Envelope}, so that even a malformed
 * request can get an error reply. The second decodes the body into a record, with {@link
 * BodyFormat}. Unknown fields are ignored. For a stream of lines, {@link LineDecoder} first tries
 * to get the same result in one pass.
 *
 * <p>A request or peer message is decoded into the record whose {@code @JsonTypeName} equals the
 * message's {@code type}. A response is decoded into the record or family that the caller expects,
 * because its type is ambiguous: {@code read_ok} has different fields in each workload and service.
 *
 * <p>Thread-safe.
 */
final class JsonMessageCodec implements MessageCodec {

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

  final BodyFormat bodies = new BodyFormat();
  private final Map<String, Class<? extends Body>> typesByName = new LinkedHashMap<>();

  /** The generated codecs of the registered types. */
  final List<BodyCodec<? extends Body>> bodyCodecs = new ArrayList<>();

  /** How to validate what nodes and services send. */
  final Validation ofPeers;

  @SafeVarargs
  JsonMessageCodec(Validation ofPeers, Class<? extends Body>... families) {
    this.ofPeers = ofPeers;
    MessageTypes.register(Init.class, typesByName);
    for (Class<? extends Body> family : families) {
      if (family != PeerMessage.class) {
        MessageTypes.register(family, typesByName);
      }
    }
    for (Class<? extends Body> type : typesByName.values()) {
      BodyCodecs.of(type).ifPresent(bodyCodecs::add);
    }
  }

  @Override
  public BodyFormat bodies() {
    return bodies;
  }

  @Override
  public void prepare(Class<? extends Body> type) {
    MessageTypes.namesOf(type);
    bodies.prepare(type, isRequest(type) ? Validation.CLIENT : ofPeers);
  }

  // ------------------------------------------------------------------------------- reading

  @Override
  public List<Inbound> decodeLines(byte[] lines) {
    return new LineDecoder(this, lines).decodeAll();
  }

  @Override
  public boolean isRegular(byte[] line) {
    return new LineDecoder(this, line).decodeRestAtOnce();
  }

  @Override
  public Optional<String> missingKey(Inbound.Delivered delivered) {
    Class<? extends Body> type = delivered.message().body().getClass();
    return delivered.line().flatMap(line -> bodies.missingKey(line, type));
  }

  @Override
  public Inbound decode(byte[] bytes, int offset, int length) {
    Envelope envelope = new Envelope();
    Optional<String> flaw;
    try (JsonParser in = bodies.parser(bytes, offset, length)) {
      envelope.read(in, offset, null);
      flaw =
          in.nextToken() == null
              ? envelope.flaw()
              : Optional.of("unexpected content after the message");
    } catch (JacksonException e) {
      flaw = Optional.of(describeUnreadable(e, envelope));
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
    var raw =
        new Inbound.RawBody(this, envelope.type, bytes, envelope.bodyOffset, envelope.bodyLength);
    if (envelope.inReplyTo.isPresent()) {
      boolean isError = envelope.type.equals("error");
      return new Inbound.Response(envelope.src, envelope.inReplyTo.getAsLong(), isError, raw);
    }
    Class<? extends Body> type = typesByName.get(envelope.type);
    if (type == null) {
      return envelope.rejected(
          ErrorCode.NOT_SUPPORTED,
          "this node does not support the message type '" + shorten(envelope.type) + "'");
    }
    try {
      long taken =
          length > SHORT_LINE_BYTES && isRequest(type) ? measure(bytes, offset, length) : 0;
      if (taken > WireSize.MAX_REQUEST_BYTES) {
        return tooLarge(
            envelope,
            String.format(
                Locale.ROOT,
                "its size is %d, counting %d for each JSON token",
                taken,
                WireSize.TOKEN_BYTES));
      }
      Validation validation =
          isRequest(type) && Inbound.isClientName(envelope.src) ? Validation.CLIENT : ofPeers;
      Body body = bodies.bind(bytes, raw.offset(), raw.length(), type, validation);
      return envelope.delivered(body, bytes, offset, length);
    } catch (JacksonException e) {
      // A peer message comes from the program itself, whose author needs Jackson's details.
      Optional<String> explanation =
          isRequest(type) ? bodies.explain(e, raw, type) : Optional.empty();
      return envelope.malformed(
          "malformed " + envelope.type + ": " + explanation.orElseGet(() -> reason(e)));
    }
  }

  /** See {@link Inbound.RawBody#as}. */
  <T extends Body> T bind(Inbound.RawBody body, Class<T> type) {
    Validation validation = ofPeers;
    if (ofPeers == Validation.NONE
        && !type.isInterface()
        && !MessageTypes.namesOf(type).contains(body.type())) {
      validation = Validation.CLIENT; // a reply of another type must not become a record of nulls
    }
    return bodies.bind(body.bytes(), body.offset(), body.length(), type, validation);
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
    try (JsonParser in = bodies.parser(bytes, offset, length);
        JsonGenerator json = bodies.generator(written)) {
      while (in.nextToken() != null) {
        json.copyCurrentEventExact(in);
        tokens++;
      }
    }
    return written.size() + tokens * WireSize.TOKEN_BYTES;
  }

  private static Inbound tooLarge(Envelope envelope, String size) {
    return envelope.malformed(
        String.format(
            Locale.ROOT,
            "a request is limited to %d bytes, but %s",
            WireSize.MAX_REQUEST_BYTES,
            size));
  }

  /** Explains a failure of the first pass. Jackson's own text would name its settings. */
  private static String describeUnreadable(JacksonException e, Envelope envelope) {
    if (e instanceof StreamConstraintsException) {
      JsonLimits limits =
          Inbound.isClientName(envelope.src) ? JsonLimits.REQUESTS : JsonLimits.PEERS;
      return "the message exceeds " + limits.describe();
    } else if (e instanceof InputCoercionException) {
      return "'msg_id' and 'in_reply_to' must be 64-bit integers";
    } else if (e instanceof UnexpectedEndOfInputException) {
      return "not a JSON message: the line ends before its JSON is complete";
    }
    String place = e.getLocation() == null ? "" : " near column " + e.getLocation().getColumnNr();
    return "not a JSON message: invalid syntax" + place;
  }

  private static String reason(JacksonException e) {
    boolean isFromConstructor =
        e.getCause() instanceof IllegalArgumentException && e.getCause().getMessage() != null;
    return shorten(isFromConstructor ? e.getCause().getMessage() : e.getOriginalMessage());
  }

  static String shorten(String text) {
    return text.length() <= MAX_QUOTED_CHARS ? text : text.substring(0, MAX_QUOTED_CHARS) + "…";
  }

  // ------------------------------------------------------------------------------- writing

  @Override
  public MessageEncoder newEncoder(Consumer<byte[]> out) {
    return new MessageEncoder(this, out);
  }

  @Override
  public PeerBodies newPeerBodies(Consumer<String> onLoss) {
    return new PeerBodies(this, onLoss);
  }

  @Override
  public void encode(Message<?> message, OutputStream out) {
    try (JsonGenerator json = bodies.generator(out)) {
      write(message, json);
    }
  }

  /** Returns the type as which a node reads the requests or peer messages of a name. */
  Optional<Class<? extends Body>> typeNamed(String name) {
    return Optional.ofNullable(typesByName.get(name));
  }

  <B extends Body> void write(Message<B> message, JsonGenerator json) {
    B body = message.body();
    BodyCodec<B> codec = BodyCodecs.ofClassOf(body).orElse(null);
    json.writeStartObject();
    json.writeName(SRC).writeString(message.src());
    json.writeName(DEST).writeString(message.dest());
    json.writeName(BODY).writeStartObject();
    json.writeName(TYPE).writeString(codec != null ? codec.verb() : MessageTypes.nameOf(body));
    if (message.msgId().isPresent()) {
      json.writeName(MSG_ID).writeNumber(message.msgId().getAsLong());
    }
    if (message.inReplyTo().isPresent()) {
      json.writeName(IN_REPLY_TO).writeNumber(message.inReplyTo().getAsLong());
    }
    if (codec != null) {
      codec.writeKeys(body, json);
    } else {
      bodies.writeKeysWithoutCodec(body, json);
    }
    json.writeEndObject();
    json.writeEndObject();
  }
}
