/**
 * The wire format: messages as lines of JSON. {@link glomers.core.runtime.wire.MessageCodec} is the
 * entrance, and hides the generated codecs, the fast decoder and the fallback to Jackson Databind.
 * This package is not part of the API.
 */
package glomers.core.runtime.wire;
