package glomers.core.message;

/**
 * The body of a message between nodes. Maelstrom inspects only its {@code type} key, so each
 * solution defines its own protocol as a sealed subinterface.
 *
 * <p>A message arrives with the value that was sent, nulls included. JSON carries no Java types, so
 * each value is read as its declared type:
 *
 * <ul>
 *   <li>An object loses its subclass, unless the declared type has {@code @JsonTypeInfo}.
 *   <li>A number in an {@code Object} may change its class.
 *   <li>So may a number in a {@code JsonNode}: {@code LongNode.valueOf(7)} arrives as an {@code
 *       IntNode}, which is not equal to it.
 *   <li>A sorted set loses its comparator.
 *   <li>A final field that is public or has a getter is replaced, unless the constructor has
 *       already given it the content that was sent.
 *   <li>A null {@code JsonNode} becomes a null node.
 * </ul>
 *
 * <p>Maelstrom turns every decimal into the nearest 64-bit float, and so does the bench, in every
 * runtime. {@code 1.50} arrives as {@code 1.5}, {@code 1E+3} as {@code 1000.0}, and {@code 1E+400}
 * as the string {@code "Infinity"}. Integers of any size arrive unchanged. To keep the digits of a
 * {@code BigDecimal}, send it as a string, for example with {@code @JsonFormat(shape =
 * JsonFormat.Shape.STRING)}.
 *
 * <p>Two other kinds of loss are reported at the line that sends the message:
 *
 * <ul>
 *   <li>Jackson cannot read a value back, such as a map with records as keys. {@code send} and
 *       {@code call} then throw an exception. For a reply, the caller logs that it cannot read it.
 *   <li>Jackson cannot access the fields of a class, such as a {@code BitSet}. The node then logs
 *       the class and the remedy. If Jackson finds no property at all, sending throws.
 * </ul>
 *
 * <p>A peer that runs another version of the program may omit a key. The message still arrives,
 * with null, zero or {@code false} for that key, unless its constructor supplies a value. If the
 * handler then throws, the node logs {@code @rejected}, replies to an unanswered call with error
 * 13, and keeps running. Whatever the handler has already changed stays changed. A reply may lack
 * any key, because the caller may read it as a different record. {@link
 * glomers.core.node.NodeProgram#withStrictMessages} rejects incomplete messages instead.
 *
 * <p>If a node cannot read the message of a peer or a service, it logs {@code @rejected} with the
 * reason, and the bench marks the message in its trace.
 */
public non-sealed interface PeerMessage extends Body {}
