package glomers.core.message;

/**
 * The body of a reply to a client's {@link Request} or to a {@link PeerMessage}, such as an
 * acknowledgement. Each workload defines a sealed subinterface for the replies to its clients.
 */
public non-sealed interface Reply extends Body {}
