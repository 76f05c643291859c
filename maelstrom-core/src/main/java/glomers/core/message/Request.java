package glomers.core.message;

/**
 * The body of a message that expects a reply. Clients send requests to nodes, and nodes send
 * requests to Maelstrom's services.
 *
 * <p>Each workload defines its own sealed subinterface; see {@link EchoVerbs} for an example. A
 * {@code switch} over a workload's requests is therefore exhaustive, and adding a workload does not
 * require changing this interface.
 *
 * <p>The runtime replies with error 10 to a request of an unknown type, and with error 12 to a
 * malformed request. A client's request is malformed if one of its components would be null, unless
 * that component has {@code @JsonInclude} or {@code @JsonIgnore}.
 */
public non-sealed interface Request extends Body {}
